import { implement } from "#shared/domain/implement";
import { publishContactListUpdated } from "../../events.ts";
import { contacts, findManagedContact, keepListedAs } from "../../repository.ts";
import { erasePayerRecord } from "../erase-login.ts";
import { keepErasedStays, keepFormerStays } from "../former-stays.ts";

/**
 * Removes a person from the contact list. If the person has joined the unit with an account, their residency continues.
 */
export const deleteContact = implement(
  "residency.deleteContact",
  async ({ params, actor, store }) => {
    await store.inTransaction(async (tx) => {
      const collection = contacts(tx);
      const contact = await findManagedContact(collection, params.id, actor);
      await collection.deleteOne({ _id: contact._id });
      if (contact.formerLogin || params.erase) {
        await erasePayerRecord(tx, contact);
        await keepErasedStays(tx, contact);
      } else {
        await keepFormerStays(tx, [contact]);
        const { userId, unitId } = contact;
        if (userId)
          await keepListedAs(tx, { userId, unitId, live: { $exists: true } }, contact);
      }
      publishContactListUpdated(tx, contact.buildingId, actor.userId, { removed: 1 });
    });
    return {};
  },
);
