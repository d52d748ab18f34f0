import { implement } from "#shared/domain/implement";
import { placesOf } from "../../buildings/places.ts";
import { contacts, findManagedContact } from "../../repository.ts";
import { viewContact } from "../contacts.ts";

export const getContact = implement(
  "residency.getContact",
  async ({ params, actor, store }) => {
    const contact = await findManagedContact(contacts(store.db), params.id, actor);
    return viewContact(contact, (await placesOf(store.db, [contact]))(contact));
  },
);
