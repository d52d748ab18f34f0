/**
 * Builds the rows of a building's export, in the same format that the import reads: one row for each person, and one
 * for each empty unit.
 */
import type { ContactDoc, ContactFields } from "../contacts/contacts.ts";
import type { ResidencyDoc, UnitDoc } from "../model.ts";
import type { Column } from "./list-rows.ts";

export type ExportRow = Partial<Record<Column, string | number | null | undefined>>;

/** The name and e-mail address from a person's user account. */
interface Account {
  displayName: string;
  /** The e-mail address, or null if it is not verified. */
  email: string | null;
}

export interface BuildingData {
  units: readonly UnitDoc[];
  /** The building's contact list. */
  listed: readonly ContactDoc[];
  /** The verified and upcoming residencies. */
  residents: readonly ResidencyDoc[];
  accounts: ReadonlyMap<string, Account>;
}

const nameCollator = new Intl.Collator("en", { numeric: true });

export function buildExportRows({
  units,
  listed: contactDocs,
  residents,
  accounts,
}: BuildingData): ExportRow[] {
  const contactsByUnit = Map.groupBy(contactDocs, ({ unitId }) => unitId);
  const residentsByUnit = Map.groupBy(residents, ({ unitId }) => unitId);
  return units
    .toSorted((a, b) => nameCollator.compare(a.name, b.name))
    .flatMap(({ _id, name, floor, share, staircase }): ExportRow[] => {
      const people = mergePeople(
        contactsByUnit.get(_id) ?? [],
        residentsByUnit.get(_id) ?? [],
        accounts,
      );
      const unit = { unit: name, floor, share, staircase };
      return people.length > 0 ? people.map(({ row }) => ({ ...unit, ...row })) : [unit];
    });
}

/** A person in a unit, who has a contact (`entry`), a residency, or both. `row` holds the combined details. */
export interface Occupant {
  entry: ContactDoc | undefined;
  residency?: ResidencyDoc;
  row: { [K in keyof ContactFields]?: ContactFields[K] | undefined };
}

/**
 * Merges a unit's contacts and residencies into one list of people. For a person who has both, the name and phone
 * number come from the contact, the e-mail address from the account, and the relation and dates from the residency.
 */
export function mergePeople(
  entries: readonly ContactDoc[],
  residents: readonly ResidencyDoc[],
  accounts: BuildingData["accounts"],
): Occupant[] {
  const joinedPeople = residents.map((residency) => {
    const { userId, relation, from, to } = residency;
    const account = accounts.get(userId);
    const entry = entries.find(
      (contact) =>
        contact.userId === userId ||
        (contact.email !== null && contact.email === account?.email),
    );
    const name = entry?.name ?? account?.displayName;
    const email = account?.email ?? entry?.email;
    return {
      entry,
      residency,
      row: { name, email, phone: entry?.phone, relation, from, to },
    };
  });
  const unmatchedContacts = entries.filter(
    (contact) => !joinedPeople.some(({ entry }) => entry === contact),
  );
  return [
    ...joinedPeople,
    ...unmatchedContacts.map((entry) => {
      const { name, email, phone, relation, from, to } = entry;
      return { entry, row: { name, email, phone, relation, from, to } };
    }),
  ];
}
