/** Exports a building in the format of the import: one row per person, and one for each empty unit. */
import type { ContactDoc, ContactFields } from "../contacts/contacts.ts";
import type { ResidencyDoc, UnitDoc } from "../model.ts";
import type { Column } from "./list-rows.ts";

export type HouseRow = Partial<Record<Column, string | number | null | undefined>>;

/** Data from the person's account. */
interface Account {
  displayName: string;
  /** null: not verified. */
  email: string | null;
}

export interface KnownHouse {
  units: readonly UnitDoc[];
  /** The contact list. */
  listed: readonly ContactDoc[];
  /** Current and future residents. */
  residents: readonly ResidencyDoc[];
  accounts: ReadonlyMap<string, Account>;
}

const byName = new Intl.Collator("en", { numeric: true });

export function rowsOfHouse({
  units,
  listed,
  residents,
  accounts,
}: KnownHouse): HouseRow[] {
  const entriesOf = Map.groupBy(listed, ({ unitId }) => unitId);
  const residentsOf = Map.groupBy(residents, ({ unitId }) => unitId);
  return units
    .toSorted((a, b) => byName.compare(a.name, b.name))
    .flatMap(({ _id, name, floor, share = null, staircase }): HouseRow[] => {
      const people = peopleOf(
        entriesOf.get(_id) ?? [],
        residentsOf.get(_id) ?? [],
        accounts,
      );
      const unit = { unit: name, floor, share, staircase };
      return people.length > 0 ? people.map(({ row }) => ({ ...unit, ...row })) : [unit];
    });
}

/** Somebody on the contact list, with a residency, or both. */
export interface Occupant {
  entry: ContactDoc | undefined;
  residency?: ResidencyDoc;
  row: { [K in keyof ContactFields]?: ContactFields[K] | undefined };
}

/** Combines residents with their contacts: the name and number come from the contact, the dates from the residency. */
export function peopleOf(
  entries: readonly ContactDoc[],
  residents: readonly ResidencyDoc[],
  accounts: KnownHouse["accounts"],
): Occupant[] {
  const there = residents.map((residency) => {
    const { userId, relation, from, to } = residency;
    const account = accounts.get(userId);
    const entry = entries.find(
      (one) =>
        one.userId === userId || (one.email !== null && one.email === account?.email),
    );
    const name = entry?.name ?? account?.displayName;
    const email = entry?.email ?? account?.email;
    return {
      entry,
      residency,
      row: { name, email, phone: entry?.phone, relation, from, to },
    };
  });
  const others = entries.filter((one) => !there.some(({ entry }) => entry === one));
  return [
    ...there,
    ...others.map((entry) => {
      const { name, email, phone, relation, from, to } = entry;
      return { entry, row: { name, email, phone, relation, from, to } };
    }),
  ];
}
