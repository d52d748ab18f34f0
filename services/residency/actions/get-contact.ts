import { implement } from "#shared/domain/implement";
import { viewContact } from "../contacts.ts";
import { placesOf } from "../places.ts";
import { contacts, findManagedContact } from "../repository.ts";

export const getContact = implement(
  "residency.getContact",
  async ({ params, actor, store }) => {
    const contact = await findManagedContact(contacts(store.db), params.id, actor);
    return viewContact(contact, (await placesOf(store.db, [contact]))(contact));
  },
);
