import { newId } from "#backbone/basics";
import { implement } from "#shared/domain/implement";
import { checkPhone } from "#shared/formats/phone";
import { ContactEmptyError } from "../../errors.ts";
import { publishListUpdated } from "../../events.ts";
import { contacts, findBuilding, findOpenUnit } from "../../repository.ts";
import { lockOpenUnit } from "../../residencies/admit.ts";
import { continueLostPayer } from "../../residencies/lost-payers.ts";
import { checkStay } from "../../residencies/stay.ts";
import { takeRestored } from "../../retirement/bring-back.ts";
import {
  type ContactDoc,
  contactKey,
  refuseTwin,
  stayOf,
  viewContact,
} from "../contacts.ts";
import { invite } from "../invitations.ts";
import { offerJob } from "../offers.ts";

export const createContact = implement(
  "residency.createContact",
  async ({ params, actor, store, now }) => {
    const {
      id,
      invite: sendsMail = false,
      locale = null,
      email = null,
      name = null,
      phone = null,
    } = params;
    const unit = await findOpenUnit(store.db, id, actor);
    const { timeZone } = await findBuilding(store.db, unit.buildingId);
    if (email === null && name === null) throw new ContactEmptyError();
    if (phone !== null) await checkPhone(phone);
    checkStay(stayOf(params), timeZone, now);
    const { userId: actorId } = actor;
    return store.inTransaction(async (tx) => {
      await lockOpenUnit(tx, unit._id);
      const entry: ContactDoc = {
        _id: contactKey({ unitId: unit._id, email, name }),
        id: newId(),
        buildingId: unit.buildingId,
        unitId: unit._id,
        email,
        name,
        phone,
        relation: params.relation ?? "tenant",
        ...stayOf(params),
        userId: null,
        vouchedBy: actorId,
        createdAt: tx.now,
      };
      const { continues } = params;
      const contact = continues
        ? await continueLostPayer(tx, continues, entry)
        : await takeRestored(tx, entry);
      await contacts(tx).insertOne(contact).catch(refuseTwin);
      publishListUpdated(tx, unit.buildingId, actorId, { added: 1 });
      if (email !== null) await tx.schedule(offerJob(unit.buildingId, tx.now));
      const sent =
        sendsMail && email !== null
          ? await invite(tx, contact, { actorId, locale })
          : contact;
      return viewContact(sent, { unitName: unit.name });
    });
  },
);
