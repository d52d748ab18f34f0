/**
 * A person who has joined can change their account's e-mail address. Their contact keeps the listed address, so that the
 * manager's spreadsheet still finds it, but managers are shown the account's address.
 */
import type { Call } from "#backbone";
import { loadAccounts } from "../residencies/claimants.ts";
import type { ContactDoc } from "./contacts.ts";

/** Returns the contacts for display, in which each person who has joined has their account's address. */
export async function withAccountEmails<C extends Pick<ContactDoc, "userId" | "email">>(
  call: Call,
  contacts: readonly C[],
): Promise<C[]> {
  const accounts = await loadAccounts(
    call,
    contacts.flatMap(({ userId }) => userId ?? []),
  );
  return contacts.map((contact) => ({
    ...contact,
    email: accounts.get(contact.userId ?? "")?.email ?? contact.email,
  }));
}
