import { implement } from "#shared/domain/implement";
import { loadPlaceNames } from "../../buildings/place-names.ts";
import { AddressMissingError } from "../../errors.ts";
import { contacts, findManagedContact } from "../../repository.ts";
import { viewContact } from "../contacts.ts";
import { invite } from "../invitations.ts";

export const inviteContact = implement(
  "residency.inviteContact",
  ({ params, actor, store }) =>
    store.inTransaction(async (tx) => {
      const contact = await findManagedContact(contacts(tx), params.id, actor);
      if (contact.email === null) throw new AddressMissingError();
      const invitedContact = await invite(tx, contact, {
        actorId: actor.userId,
        locale: params.locale ?? null,
      });
      return viewContact(
        invitedContact,
        (await loadPlaceNames(tx, [invitedContact]))(invitedContact),
      );
    }),
);
