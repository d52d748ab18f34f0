/** Parses a row of a contact list. Every error names its column. */

import { type FieldError, namesOf, tidyLine } from "#backbone/basics";
import { canonicalEmail, emailFault } from "#shared/formats/email";
import type { ReadPhone } from "#shared/formats/phone";
import type { Read } from "#shared/tables/columns";
import { readDate } from "#shared/tables/dates";
import { type Finding, finding, findTextFault } from "#shared/tables/findings";
import { withoutEdges } from "#shared/tables/grid";
import { nameKey } from "#shared/text/name-key";
import type { ContactFields } from "../contacts/contacts.ts";
import type { Relation } from "../model.ts";

export const COLUMNS = [
  "unit",
  "floor",
  "share",
  "name",
  "email",
  "phone",
  "relation",
  "from",
  "to",
  "staircase",
] as const;
/** Billing keeps the area, so an export lacks it. */
export type Column = (typeof COLUMNS)[number] | "area";

/** A row and its position: `/contacts/3` or `line 4`. */
export interface PlacedRow {
  place: string;
  row: Partial<Record<Column, unknown>>;
  /** What the reader of a file has found wrong. */
  faults?: Partial<Record<Column, Finding>>;
}

export const placeOf = ({ place }: PlacedRow, column: Column): string =>
  place.startsWith("/") ? `${place}/${column}` : `${place}, column ${column}`;

/** Our own exports add it so that spreadsheet programs do not read `+49 30 …` as a formula. */
const TEXT_MARK = /^'(?=[=+@-])/;
export const textOf = ({ row }: PlacedRow, column: Column): string =>
  withoutEdges(String(row[column] ?? "")).replace(TEXT_MARK, "");

const RELATIONS: Readonly<Record<Relation, string>> = {
  owner:
    "owner, co-owner, owner-occupier, landlord, leaseholder, eigentümer, eigentümerin, eigentuemer, miteigentümer, miteigentümerin, selbstnutzer, vermieter, vermieterin, власник, власниця, співвласник, співвласниця",
  tenant:
    "tenant, renter, subtenant, mieter, mieterin, hauptmieter, hauptmieterin, untermieter, untermieterin, орендар, орендарка, наймач",
  family:
    "family, family member, spouse, child, familie, angehörige, angehöriger, ehepartner, kind, сім'я, родина, член сім'ї",
};
const RELATION_OF = new Map(
  namesOf(RELATIONS).flatMap((relation) =>
    RELATIONS[relation].split(", ").map((word) => [nameKey(word), relation] as const),
  ),
);

export function relationOf(text: string): Read<Relation> {
  const value = RELATION_OF.get(nameKey(text).replace(/[/*:_]-?in$|\(in\)$/, ""));
  return value
    ? { value }
    : { fault: finding("RELATION_INVALID", "must be owner, tenant or family") };
}

function emailOf(text: string): Read<string> {
  const value = canonicalEmail(text);
  return emailFault(value) === undefined ? { value } : { fault: addressFault(text) };
}

const MAX_NAME = 80;

export function readLine(text: string, max: number): Read<string> {
  const value = tidyLine(text);
  const fault =
    value.length > max
      ? finding("TEXT_TOO_LONG", `has more than ${max} characters`, {
          max,
        })
      : findTextFault(value);
  return fault ? { fault } : { value };
}

/** Longer texts can't be addresses, so no specific error is determined. */
const MAX_LOOKED_AT = 1_000;

/** Explains common mistakes in addresses. */
function addressFault(text: string): Finding {
  if (text.length > MAX_LOOKED_AT)
    return finding("EMAIL_INVALID", "is not an e-mail address");
  if (/[;,\s][^;,\s]*@/.test(text) && (text.match(/@/g) ?? []).length > 1)
    return finding(
      "EMAIL_SEVERAL",
      "contains more than one e-mail address; use one row for each",
    );
  if (/^\s*mailto:/i.test(text))
    return finding("EMAIL_INVALID", "is not an e-mail address: remove mailto:");
  if (/<[^<>@]+@[^<>]+>/.test(text))
    return finding(
      "EMAIL_INVALID",
      "is not an e-mail address: use only the part between < and >",
    );
  return finding("EMAIL_INVALID", "is not an e-mail address");
}

const readersOf = (phoneOf: ReadPhone, now: Date) => ({
  name: (text: string) => readLine(text, MAX_NAME),
  email: emailOf,
  phone: phoneOf,
  relation: relationOf,
  from: (text: string) => readDate(text, now),
  to: (text: string) => readDate(text, now),
});

/** The person's data in the row. Blank fields are absent. */
export type RowPerson = Partial<ContactFields>;

export function readPerson(
  row: PlacedRow,
  {
    required,
    phoneOf,
    now,
  }: { required: readonly Column[]; phoneOf: ReadPhone; now: Date },
): { person: RowPerson; faults: FieldError[] } {
  const person: Record<string, string> = {};
  const faults: FieldError[] = [];
  for (const [name, read] of Object.entries(readersOf(phoneOf, now))) {
    const column = name as keyof ReturnType<typeof readersOf>;
    const text = textOf(row, column);
    const fault = row.faults?.[column];
    if (!fault && text === "" && !required.includes(column)) continue;
    const found = fault ? { fault } : read(text);
    if ("fault" in found) faults.push({ path: placeOf(row, column), ...found.fault });
    else if ("value" in found) person[column] = found.value;
  }
  const { from, to } = person;
  if (from && to && to < from)
    faults.push({
      path: placeOf(row, "to"),
      ...finding("END_BEFORE_START", "is before the first day"),
    });
  return { person: person as RowPerson, faults };
}
