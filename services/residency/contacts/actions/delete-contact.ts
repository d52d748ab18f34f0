import { implement } from "#shared/domain/implement";
import { publishListUpdated } from "../../events.ts";
import { contacts, findManagedContact } from "../../repository.ts";
import { eraseRecord } from "../erase-login.ts";

/** Existing residencies are not affected. */
export const deleteContact = implement(
  "residency.deleteContact",
  async ({ params, actor, store }) => {
    await store.inTransaction(async (tx) => {
      const list = contacts(tx);
      const contact = await findManagedContact(list, params.id, actor);
      await list.deleteOne({ _id: contact._id });
      if (contact.formerLogin) await eraseRecord(tx, contact);
      publishListUpdated(tx, contact.buildingId, actor.userId, { removed: 1 });
    });
    return {};
  },
);
