/** Parses a row of a contact list. Every error names its column. */
import { DateTime } from "luxon";
import { type FieldError, lineFault, namesOf, tidyLine, trimmer } from "#backbone/basics";
import { canonicalEmail, emailFault } from "#shared/formats/email";
import type { ReadPhone } from "#shared/formats/phone";
import { nameKey } from "#shared/text/name-key";
import type { ContactFields } from "./contacts.ts";
import type { Relation } from "./model.ts";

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
] as const;
export type Column = (typeof COLUMNS)[number];

/** A row and its position: `/contacts/3` or `line 4`. */
export interface PlacedRow {
  place: string;
  row: Partial<Record<Column, unknown>>;
}

export const placeOf = ({ place }: PlacedRow, column: Column): string =>
  place.startsWith("/") ? `${place}/${column}` : `${place}, column ${column}`;

/** Removes spaces and invisible characters from copied text. */
const withoutEdges = trimmer("\\s\\p{Cf}");
/** Our own exports add it so that spreadsheet programs do not read `+49 30 …` as a formula. */
const TEXT_MARK = /^'(?=[=+@-])/;
export const textOf = ({ row }: PlacedRow, column: Column): string =>
  withoutEdges(String(row[column] ?? "")).replace(TEXT_MARK, "");

export type Read<T> = { value: T } | { fault: string };

const RELATIONS: Readonly<Record<Relation, string>> = {
  owner: "owner, eigentümer, eigentümerin, власник, власниця",
  tenant: "tenant, mieter, mieterin, орендар, орендарка",
  family: "family, familie, angehörige, angehöriger, сім'я, родина",
};
const RELATION_OF = new Map(
  namesOf(RELATIONS).flatMap((relation) =>
    RELATIONS[relation].split(", ").map((word) => [nameKey(word), relation] as const),
  ),
);

function relationOf(text: string): Read<Relation> {
  const value = RELATION_OF.get(nameKey(text));
  return value ? { value } : { fault: "must be owner, tenant or family" };
}

/** ISO, German and Ukrainian formats. American dates are ambiguous, and not accepted. */
const DAY_FORMS = ["yyyy-MM-dd", "d.M.yyyy"];

function dayOf(text: string): Read<string> {
  const day = DAY_FORMS.map((form) =>
    DateTime.fromFormat(text, form, { zone: "UTC" }),
  ).find(({ isValid }) => isValid);
  return day
    ? { value: day.toISODate() ?? "" }
    : { fault: "must be a date, such as 2026-03-31 or 31.3.2026" };
}

function emailOf(text: string): Read<string> {
  const value = canonicalEmail(text);
  return emailFault(value) === undefined ? { value } : { fault: addressFault(text) };
}

const MAX_NAME = 80;

function nameOf(text: string): Read<string> {
  const value = tidyLine(text);
  const fault =
    value.length > MAX_NAME ? `has more than ${MAX_NAME} characters` : lineFault(value);
  return fault ? { fault } : { value };
}

/** Longer texts can't be addresses, so no specific error is determined. */
const MAX_LOOKED_AT = 1_000;

/** Explains common mistakes in addresses. */
function addressFault(text: string): string {
  if (text.length > MAX_LOOKED_AT) return "is not an e-mail address";
  if (/[;,\s][^;,\s]*@/.test(text) && (text.match(/@/g) ?? []).length > 1)
    return "contains more than one e-mail address; use one row for each";
  if (/^\s*mailto:/i.test(text)) return "is not an e-mail address: remove mailto:";
  if (/<[^<>@]+@[^<>]+>/.test(text))
    return "is not an e-mail address: use only the part between < and >";
  return "is not an e-mail address";
}

const readersOf = (phoneOf: ReadPhone) => ({
  name: nameOf,
  email: emailOf,
  phone: phoneOf,
  relation: relationOf,
  from: dayOf,
  to: dayOf,
});

/** The person's data in the row. Blank fields are absent. */
export type RowPerson = Partial<ContactFields>;

export function readPerson(
  row: PlacedRow,
  required: readonly Column[],
  phoneOf: ReadPhone,
): { person: RowPerson; faults: FieldError[] } {
  const person: Record<string, string> = {};
  const faults: FieldError[] = [];
  for (const [name, read] of Object.entries(readersOf(phoneOf))) {
    const column = name as keyof ReturnType<typeof readersOf>;
    const text = textOf(row, column);
    if (text === "" && !required.includes(column)) continue;
    const found = read(text);
    if ("fault" in found)
      faults.push({ path: placeOf(row, column), message: found.fault });
    else person[column] = found.value;
  }
  const { from, to } = person;
  if (from && to && to < from)
    faults.push({ path: placeOf(row, "to"), message: "is before the first day" });
  return { person: person as RowPerson, faults };
}

export interface Range {
  min: number;
  max: number;
}

/** Parses a whole number. undefined: the field is blank. */
export function readNumber(
  row: PlacedRow,
  column: "floor" | "share",
  { min, max }: Range,
): Read<number | undefined> {
  const text = textOf(row, column);
  if (text === "") return { value: undefined };
  const value = Number(text);
  const fits = /^-?\d{1,9}$/.test(text) && value >= min && value <= max;
  return fits ? { value } : { fault: `must be a whole number from ${min} to ${max}` };
}
