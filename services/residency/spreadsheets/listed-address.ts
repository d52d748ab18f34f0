import { contactKey } from "../contacts/contact-key.ts";
import type { ContactDoc } from "../contacts/contacts.ts";
import type { RowPerson } from "./list-rows.ts";
import type { JoinedResident } from "./list-stays.ts";

/**
 * Returns a function that replaces the address of a resident's account in a row with the one under which the resident
 * is listed. An export has the account's address, so importing it would otherwise add the resident a second time.
 */
export function createAddressMapper(
  contacts: readonly ContactDoc[],
  residents: readonly JoinedResident[],
): (unitId: string, person: RowPerson) => RowPerson {
  const accountEmails = new Map(
    residents.map(({ userId, account }) => [userId, account?.email]),
  );
  const listedEmails = new Map<string, string>();
  for (const { unitId, userId, email: listedEmail } of contacts) {
    const email = accountEmails.get(userId ?? "");
    if (email && listedEmail)
      listedEmails.set(contactKey({ unitId, email }), listedEmail);
  }
  // An address that has a contact of its own keeps meaning that contact.
  for (const { _id } of contacts) listedEmails.delete(_id);
  return (unitId, person) => {
    const email =
      person.email && listedEmails.get(contactKey({ unitId, email: person.email }));
    return email ? { ...person, email } : person;
  };
}
