/** Parses the person in one row of an imported list. Every error names its column. */

import { type FieldError, normalizeLine, typedKeys } from "#backbone/basics";
import { canonicalEmail, findEmailProblem } from "#shared/formats/email";
import type { PhoneParser } from "#shared/formats/phone";
import type { CellResult } from "#shared/tables/columns";
import { readDate } from "#shared/tables/dates";
import { createFinding, type Finding, findTextProblem } from "#shared/tables/findings";
import { trimInvisible } from "#shared/tables/grid";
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
/** The columns that can be imported. `area` is not exported, because the billing service stores the areas. */
export type Column = (typeof COLUMNS)[number] | "area";

/**
 * A row of an import. `place` is its position for error messages, such as `/contacts/3` in JSON or `line 4` in a file.
 */
export interface ImportRow {
  place: string;
  row: Partial<Record<Column, unknown>>;
  /** The errors that were already found while the file was read, by column. */
  faults?: Partial<Record<Column, Finding>>;
}

export const formatCellPath = ({ place }: ImportRow, column: Column): string =>
  place.startsWith("/") ? `${place}/${column}` : `${place}, column ${column}`;

/**
 * Matches the apostrophe that our exports put before values such as `+49 30 …`, so that spreadsheet programs don't read
 * them as formulas.
 */
const FORMULA_ESCAPE = /^'(?=[=+@-])/;
export const getCellText = ({ row }: ImportRow, column: Column): string =>
  trimInvisible(String(row[column] ?? "")).replace(FORMULA_ESCAPE, "");

const RELATION_WORDS: Readonly<Record<Relation, string>> = {
  owner:
    "owner, co-owner, owner-occupier, landlord, leaseholder, eigentümer, eigentümerin, eigentuemer, miteigentümer, miteigentümerin, selbstnutzer, vermieter, vermieterin, власник, власниця, співвласник, співвласниця",
  tenant:
    "tenant, renter, subtenant, mieter, mieterin, hauptmieter, hauptmieterin, untermieter, untermieterin, орендар, орендарка, наймач",
  family:
    "family, family member, spouse, child, familie, angehörige, angehöriger, ehepartner, kind, сім'я, родина, член сім'ї",
};
const RELATION_BY_WORD = new Map(
  typedKeys(RELATION_WORDS).flatMap((relation) =>
    RELATION_WORDS[relation]
      .split(", ")
      .map((word) => [nameKey(word), relation] as const),
  ),
);

export function readRelation(text: string): CellResult<Relation> {
  const value = RELATION_BY_WORD.get(nameKey(text).replace(/[/*:_]-?in$|\(in\)$/, ""));
  return value
    ? { value }
    : { fault: createFinding("RELATION_INVALID", "must be owner, tenant or family") };
}

function readEmail(text: string): CellResult<string> {
  const value = canonicalEmail(text);
  return findEmailProblem(value) === undefined
    ? { value }
    : { fault: diagnoseEmail(text) };
}

const MAX_NAME_LENGTH = 80;

export function readLine(text: string, max: number): CellResult<string> {
  const value = normalizeLine(text);
  const fault =
    value.length > max
      ? createFinding("TEXT_TOO_LONG", `has more than ${max} characters`, {
          max,
        })
      : findTextProblem(value);
  return fault ? { fault } : { value };
}

/** A longer text can't be an e-mail address, so it gets the general error without further analysis. */
const MAX_DIAGNOSED_LENGTH = 1_000;

/** Returns the error for an invalid e-mail address, with a specific hint for common mistakes. */
function diagnoseEmail(text: string): Finding {
  if (text.length > MAX_DIAGNOSED_LENGTH)
    return createFinding("EMAIL_INVALID", "is not an e-mail address");
  if (/[;,\s][^;,\s]*@/.test(text) && (text.match(/@/g) ?? []).length > 1)
    return createFinding(
      "EMAIL_SEVERAL",
      "contains more than one e-mail address; use one row for each",
    );
  if (/^\s*mailto:/i.test(text))
    return createFinding("EMAIL_INVALID", "is not an e-mail address: remove mailto:");
  if (/<[^<>@]+@[^<>]+>/.test(text))
    return createFinding(
      "EMAIL_INVALID",
      "is not an e-mail address: use only the part between < and >",
    );
  return createFinding("EMAIL_INVALID", "is not an e-mail address");
}

const buildCellReaders = (readPhone: PhoneParser, now: Date) => ({
  name: (text: string) => readLine(text, MAX_NAME_LENGTH),
  email: readEmail,
  phone: readPhone,
  relation: readRelation,
  from: (text: string) => readDate(text, now),
  to: (text: string) => readDate(text, now),
});

/** The details of the person in a row. Blank cells are left out. */
export type RowPerson = Partial<ContactFields>;

export function readPerson(
  row: ImportRow,
  {
    required,
    readPhone,
    now,
  }: { required: readonly Column[]; readPhone: PhoneParser; now: Date },
): { person: RowPerson; faults: FieldError[] } {
  const person: Record<string, string> = {};
  const errors: FieldError[] = [];
  for (const [name, read] of Object.entries(buildCellReaders(readPhone, now))) {
    const column = name as keyof ReturnType<typeof buildCellReaders>;
    const text = getCellText(row, column);
    const fault = row.faults?.[column];
    if (!fault && text === "" && !required.includes(column)) continue;
    const parsed = fault ? { fault } : read(text);
    if ("fault" in parsed)
      errors.push({ path: formatCellPath(row, column), ...parsed.fault });
    else if ("value" in parsed) person[column] = parsed.value;
  }
  const { from, to } = person;
  if (from && to && to < from)
    errors.push({
      path: formatCellPath(row, "to"),
      ...createFinding("END_BEFORE_START", "is before the first day"),
    });
  return { person: person as RowPerson, faults: errors };
}
