/** A resident asks for a partner to be added. Nothing is listed or sent to the partner until a manager confirms it. */
import type { Tx } from "#backbone";
import { ForbiddenError, NotFoundError, newId } from "#backbone/basics";
import { isPerson } from "#shared/actor";
import { implement } from "#shared/domain/implement";
import { aggregateOf } from "#shared/fields";
import { save } from "#shared/mongo/save";
import { loadResidencyView } from "../../buildings/place-names.ts";
import {
  type ContactDoc,
  contactKey,
  rethrowDuplicateContact,
} from "../../contacts/contacts.ts";
import { invite } from "../../contacts/invitations.ts";
import { ContactExistsError, PartnerRequestError } from "../../errors.ts";
import { buildResidencyPayload, publishContactListUpdated } from "../../events.ts";
import type { ResidencyDoc } from "../../model.ts";
import { contacts, residencies } from "../../repository.ts";
import { lockActiveUnit } from "../../residencies/admit.ts";
import { loadForDecision, loadUnit } from "../../residencies/decide.ts";
import { buildFamilyFilter } from "../listed-partners.ts";

const hasJoined = ({ status }: ResidencyDoc): boolean =>
  status === "verified" || status === "upcoming";

async function closeRequest(
  tx: Tx<"residency">,
  residency: ResidencyDoc,
  outcome: "confirmed" | "rejected" | "withdrawn",
  actorId: string,
): Promise<ResidencyDoc> {
  const next = await save(tx, residencies, residency, { partnerRequest: null });
  const partnerName = residency.partnerRequest?.name ?? null;
  const payload = { ...buildResidencyPayload(next), outcome, partnerName, actorId };
  tx.publish("partner_request.closed", payload, aggregateOf(next));
  return next;
}

export const requestPartner = implement("residency.requestPartner", (context) =>
  context.store.inTransaction(async (tx) => {
    const { id, ...partnerRequest } = context.params;
    const residency = await loadForDecision(tx, id, context, "manager or resident");
    if (!isPerson(context.actor, residency.userId))
      throw new ForbiddenError("A manager adds people to the contact list directly.");
    if (!hasJoined(residency) || residency.partnerRequest)
      throw new PartnerRequestError();
    const familyFilter = buildFamilyFilter(residency.unitId, tx.now);
    if (await contacts(tx).findOne({ ...familyFilter, email: partnerRequest.email }))
      throw new ContactExistsError();
    const next = await save(tx, residencies, residency, { partnerRequest });
    const { actorId: _, ...payload } = buildResidencyPayload(next);
    const { name: unitName } = await loadUnit(tx, next.unitId);
    tx.publish("partner_request.created", { ...payload, unitName }, aggregateOf(next));
    return loadResidencyView(tx, next);
  }),
);

export const confirmPartner = implement("residency.confirmPartner", (context) =>
  context.store.inTransaction(async (tx) => {
    const { id, email } = context.params;
    const { userId: actorId } = context.actor;
    const residency = await loadForDecision(tx, id, context, "manager");
    const {
      partnerRequest,
      buildingId,
      unitId,
      status,
      from = null,
      to = null,
    } = residency;
    if (!hasJoined(residency) || partnerRequest?.email !== email)
      throw new NotFoundError("A request for this address");
    await lockActiveUnit(tx, unitId);
    const contact: ContactDoc = {
      _id: contactKey({ unitId, email }),
      id: newId(),
      buildingId,
      unitId,
      ...partnerRequest,
      relation: "family",
      from: status === "upcoming" ? from : null,
      to,
      userId: null,
      vouchedBy: actorId,
      broughtBy: residency.userId,
      createdAt: tx.now,
    };
    await contacts(tx).insertOne(contact).catch(rethrowDuplicateContact);
    publishContactListUpdated(tx, buildingId, actorId, { added: 1 });
    await invite(tx, contact, { actorId, locale: null });
    return loadResidencyView(tx, await closeRequest(tx, residency, "confirmed", actorId));
  }),
);

export const dropPartnerRequest = implement("residency.dropPartnerRequest", (context) =>
  context.store.inTransaction(async (tx) => {
    const { params, actor } = context;
    const residency = await loadForDecision(
      tx,
      params.id,
      context,
      "manager or resident",
    );
    if (!residency.partnerRequest) throw new NotFoundError("The request");
    const outcome = residency.userId === actor.userId ? "withdrawn" : "rejected";
    await closeRequest(tx, residency, outcome, actor.userId);
    return {};
  }),
);
