import { implement } from "#shared/domain/implement";
import { loadPlaceNames } from "../../buildings/place-names.ts";
import { contacts, findManagedContact } from "../../repository.ts";
import { viewContact } from "../contacts.ts";

export const getContact = implement(
  "residency.getContact",
  async ({ params, actor, store }) => {
    const contact = await findManagedContact(contacts(store.db), params.id, actor);
    return viewContact(contact, (await loadPlaceNames(store.db, [contact]))(contact));
  },
);
