/**
 * Detects signs in an import that a unit was sold, such as a buyer's name in place of the seller's. The import only
 * warns about them, and does not move the seller out.
 */
import type { FieldError } from "#backbone/basics";
import { createFinding } from "#shared/tables/findings";
import type { ContactDoc, ContactFields } from "../contacts/contacts.ts";
import { mayBeNewPerson } from "../contacts/correct-contact.ts";
import { formatCellPath, type ImportRow, type RowPerson } from "./list-rows.ts";
import type { JoinedResident } from "./list-stays.ts";

type Owner = Partial<ContactFields>;

export interface OwnerRow {
  row: ImportRow;
  unitId: string;
  rowPerson: RowPerson;
}

/**
 * Groups the owners by unit. For an owner who has joined, it uses the residency and not the contact, because the
 * residency has the valid dates.
 */
export function groupOwners(
  entries: readonly ContactDoc[],
  residents: readonly JoinedResident[],
): Map<string, Owner[]> {
  const people = [
    ...entries.filter(({ userId }) => userId === null),
    ...residents.map((resident) => ({
      ...resident,
      name: resident.account?.displayName ?? null,
    })),
  ];
  return Map.groupBy(
    people.filter(({ relation }) => relation === "owner"),
    ({ unitId }) => unitId,
  );
}

/**
 * Returns true if an imported owner's row changes an existing contact into a new owner. Either the contact was a
 * tenant, who has bought the unit, or the row overwrites the seller with the buyer.
 * @param before the contact as it was before the row
 */
export const isNewOwner = (
  before: ContactDoc | undefined,
  person: RowPerson,
  isSamePerson: boolean | undefined,
): boolean =>
  before !== undefined &&
  (before.relation === "tenant" || (!isSamePerson && mayBeNewPerson(before, person)));

/**
 * Returns a warning if the buyer has the seller's e-mail address or phone number. The values are still imported,
 * because an heir or a spouse may really share them.
 */
export const warnAboutSellerDetails = (
  row: ImportRow,
  buyer: RowPerson,
  seller: Owner,
): FieldError[] =>
  (["email", "phone"] as const)
    .filter((column) => buyer[column] && buyer[column] === seller[column])
    .map((column) => ({
      path: formatCellPath(row, column),
      ...createFinding(
        "DETAIL_OF_PREDECESSOR",
        "was the previous person's, and is now the new person's. Unless both share it, change it on the contact",
      ),
    }));

/**
 * Returns a warning if a new owner would share the unit with an existing owner whom the list omits. There is no warning
 * if all omitted owners leave before the new owner's first day.
 */
export function warnAboutOmittedOwner(
  row: ImportRow,
  { name, email, from }: RowPerson,
  omittedOwners: readonly Owner[],
  today: string,
): FieldError[] {
  const owner = omittedOwners.find(({ to }) => !to || to >= (from ?? today));
  if (!owner) return [];
  const names = {
    formerName: owner.name ?? owner.email ?? "",
    name: name ?? email ?? "",
  };
  const message = `becomes a joint owner with ${names.formerName}, whom the list omits and who is still charged. After a sale, enter the seller's last day`;
  return [
    {
      path: formatCellPath(row, "name"),
      ...createFinding("OWNER_OMITTED", message, names),
    },
  ];
}
