import { implement } from "#shared/domain/implement";
import { loadPlaceNames } from "../../buildings/place-names.ts";
import { contacts, findManagedContact } from "../../repository.ts";
import { withAccountEmails } from "../account-email.ts";
import { viewContact } from "../contacts.ts";

export const getContact = implement(
  "residency.getContact",
  async ({ params, actor, store, call }) => {
    const stored = await findManagedContact(contacts(store.db), params.id, actor);
    const [contact = stored] = await withAccountEmails(call, [stored]);
    return viewContact(contact, (await loadPlaceNames(store.db, [contact]))(contact));
  },
);
