import { newId } from "#backbone/basics";
import { implement } from "#shared/domain/implement";
import { checkPhone } from "#shared/formats/phone";
import { ContactEmptyError } from "../../errors.ts";
import { publishContactListUpdated } from "../../events.ts";
import { contacts, findActiveUnit, findManagedBuilding } from "../../repository.ts";
import { lockActiveUnit } from "../../residencies/admit.ts";
import { continueLostPayer } from "../../residencies/lost-payers.ts";
import { checkStay } from "../../residencies/stay.ts";
import { mergeWithRestoredContact } from "../../retirement/restore-people.ts";
import {
  type ContactDoc,
  contactKey,
  rethrowDuplicateContact,
  toStay,
  viewContact,
} from "../contacts.ts";
import { invite } from "../invitations.ts";
import { buildOfferJob } from "../offers.ts";

export const createContact = implement(
  "residency.createContact",
  async ({ params, actor, store, now }) => {
    const {
      id,
      invite: shouldInvite = false,
      locale = null,
      email = null,
      name = null,
      phone = null,
    } = params;
    const unit = await findActiveUnit(store.db, id, actor);
    const { timeZone } = await findManagedBuilding(store.db, unit.buildingId, actor);
    if (email === null && name === null) throw new ContactEmptyError();
    if (phone !== null) await checkPhone(phone);
    checkStay(toStay(params), timeZone, now);
    const { userId: actorId } = actor;
    return store.inTransaction(async (tx) => {
      await lockActiveUnit(tx, unit._id);
      const newContact: ContactDoc = {
        _id: contactKey({ unitId: unit._id, email, name }),
        id: newId(),
        buildingId: unit.buildingId,
        unitId: unit._id,
        email,
        name,
        phone,
        relation: params.relation ?? "tenant",
        ...toStay(params),
        userId: null,
        vouchedBy: actorId,
        createdAt: tx.now,
      };
      const { continues: continuedResidencyId } = params;
      const contact = continuedResidencyId
        ? await continueLostPayer(tx, continuedResidencyId, newContact)
        : await mergeWithRestoredContact(tx, newContact);
      await contacts(tx).insertOne(contact).catch(rethrowDuplicateContact);
      publishContactListUpdated(tx, unit.buildingId, actorId, { added: 1 });
      if (email !== null) await tx.schedule(buildOfferJob(unit.buildingId, tx.now));
      const savedContact =
        shouldInvite && email !== null
          ? await invite(tx, contact, { actorId, locale })
          : contact;
      return viewContact(savedContact, { unitName: unit.name });
    });
  },
);
