/** Signs of a sale in a list: a buyer who was typed over the seller. An import moves nobody out, so it warns. Pure. */
import type { FieldError } from "#backbone/basics";
import { finding, toLeftOut } from "#shared/tables/findings";
import type { LeftOut } from "#shared/tables/schemas";
import type { ContactDoc, ContactFields } from "../contacts/contacts.ts";
import { type PlacedRow, placeOf, type RowPerson } from "./list-rows.ts";
import type { Joined } from "./list-stays.ts";

type Owner = Partial<ContactFields>;

export interface OwnerRow {
  row: PlacedRow;
  unitId: string;
  own: RowPerson;
  /** Their entry before this row. */
  before: ContactDoc | undefined;
  isNew: boolean;
}

/** By unit. Of somebody who has joined, the residency has the days, and the entry only the phone number. */
export function groupOwners(
  entries: readonly ContactDoc[],
  residents: readonly Joined[],
): Map<string, Owner[]> {
  const phones = new Map(entries.map(({ userId, phone }) => [userId, phone]));
  const all = [
    ...entries.filter(({ userId }) => userId === null),
    ...residents.map((one) => ({
      ...one,
      name: one.account?.displayName ?? null,
      phone: phones.get(one.userId) ?? null,
    })),
  ];
  return Map.groupBy(
    all.filter(({ relation }) => relation === "owner"),
    ({ unitId }) => unitId,
  );
}

export const hasSellersPhone = (
  { phone, from }: RowPerson,
  omitted: readonly Owner[],
): boolean =>
  omitted.some((one) => phone && one.phone === phone && (one.from ?? "") < (from ?? ""));

export const explainOmission = (row: PlacedRow, column: "email" | "phone"): LeftOut =>
  toLeftOut(
    placeOf(row, column),
    finding(
      "DETAIL_OF_PREDECESSOR",
      "is the previous person's, so it is not taken over. If both share it, enter it on the contact",
    ),
  );

/** Leaves out the seller's address and phone number where they were left in the buyer's row. */
export function omitSellersDetails(
  row: PlacedRow,
  person: RowPerson,
  seller: Partial<ContactFields> | undefined,
  leftOut: LeftOut[],
): RowPerson {
  const own = { ...person };
  for (const column of ["email", "phone"] as const) {
    if (!own[column] || own[column] !== seller?.[column]) continue;
    delete own[column];
    leftOut.push(explainOmission(row, column));
  }
  return own;
}

/** @param omitted the unit's owners whom no row names @returns nothing if they all leave before the new owner comes */
export function warnOfOmittedOwner(
  row: PlacedRow,
  { name, email, from }: RowPerson,
  omitted: readonly Owner[],
  today: string,
): FieldError[] {
  const owner = omitted.find(({ to }) => !to || to >= (from ?? today));
  if (!owner) return [];
  const names = {
    formerName: owner.name ?? owner.email ?? "",
    name: name ?? email ?? "",
  };
  const message = `becomes a joint owner with ${names.formerName}, whom the list omits and who is still charged. After a sale, enter the seller's last day`;
  return [{ path: placeOf(row, "name"), ...finding("OWNER_OMITTED", message, names) }];
}
