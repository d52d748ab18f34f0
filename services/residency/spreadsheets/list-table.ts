/**
 * Defines the columns of a spreadsheet of units and people, with their headings in several languages, and converts the
 * spreadsheet's lines into rows for the import.
 */

import { typedKeys } from "#backbone/basics";
import type { Columns } from "#shared/tables/columns";
import { createFinding, type Finding, toLeftOut } from "#shared/tables/findings";
import { markUnitsOfSeveralHouses } from "#shared/tables/houses";
import { type Row, readTable } from "#shared/tables/read-table";
import type { LeftOut, TableOptions, TableReport } from "#shared/tables/schemas";
import { STAIRCASE_COLUMN, UNIT_COLUMN } from "#shared/tables/unit-matcher";
import { nameKey } from "#shared/text/name-key";
import { removeFooter } from "./list-footer.ts";
import { type Column, type ImportRow, readRelation } from "./list-rows.ts";
import { removeSubheadings } from "./list-subheadings.ts";

/**
 * Returns true if a cell looks like a name. A column with the heading `Owner` may hold names, or only marks such as "x"
 * or "yes".
 */
const isName = (text: string): boolean =>
  /\p{L}\p{L}/u.test(text) &&
  !/^(yes|no|true|false|ja|nein|wahr|falsch|так|ні)$/i.test(text);
const NAME_COLUMNS = ["name", "firstName", "lastName"];
const VACANT = /^(vacant|empty|leer|leerstand|leerstehend|unbewohnt|вільна|порожня)$/i;

const OTHER_MEASURE_PATTERN =
  /(?<!\p{L})(?:zi|zimmer|räume|(?:bed)?rooms?|beds?|кімн\p{L}*|(?:sq)?yd|yards)(?!\p{L})/iu;
const SQUARE_FEET = /(?<!\p{L})(?:(?:sq)?ft|feet|foot|sf)(?!\p{L})/iu;
const SQUARE_METRES_PER_FOOT = 0.09290304;

const EMAIL_HEADINGS = "email, mail, email address, E-Mail-Adresse, пошта";
const PHONE_HEADINGS = "phone, telephone, mobile, tel, Telefon, Handy, Mobil, телефон";
const OWNER_WORDS = "owner, owner's, of owner, Eigentümer, des Eigentümers, власника";
const TENANT_WORDS = "tenant, tenant's, of tenant, Mieter, des Mieters, орендаря";
/**
 * Combines each heading with each role in both orders, such as `E-Mail Mieter` and `Mieter E-Mail` (the tenant's e-mail
 * address).
 */
const combineHeadings = (headings: string, roles: string): string =>
  headings
    .split(",")
    .flatMap((heading) =>
      roles.split(",").flatMap((role) => [heading + role, role + heading]),
    )
    .join();

const IMPORT_COLUMNS = {
  unit: { ...UNIT_COLUMN, firstDuplicateOf: "name" },
  floor: {
    type: "floor",
    headings: "Etage, Stockwerk, поверх",
    fallbackHeadings: "storey, floor no, floor number, Geschoss, Stock",
    vagueHeadings: "level, Lage",
    isPlausible: (text) => /^(eg|erdgeschoss|ground|\d\.? ?og)\b/i.test(text),
  },
  share: {
    type: "decimal",
    headings: "Anteil, Miteigentumsanteil, MEA, частка",
    fallbackHeadings: `shares, ownership share, Anteile, Miteigentumsanteile, MEA-Anteil, MEA/1000, MEA/10000, Tausendstel,
      частка власності`,
  },
  area: {
    type: "decimal",
    headings: "living area, Wohnfläche, площа",
    fallbackHeadings: `floor area, size, m², sqm, qm, Fläche, Größe, Wfl, Wohn-/Nutzfläche, Nutzfläche, загальна площа`,
    // Rules out cells that are not an area, because a column `Area` may name a part of the estate, and `Size` may count
    // rooms.
    isImplausible: (text, heading) =>
      !/^\d/.test(text) || OTHER_MEASURE_PATTERN.test(`${heading} ${text}`),
    dispensable: true,
  },
  staircase: STAIRCASE_COLUMN,
  name: {
    type: "text",
    headings: "person, Bewohner, ім'я, мешканець",
    fallbackHeadings: `full name, resident, resident name, occupant, Vor- und Nachname, Name Vorname, Vorname Name,
      Nachname Vorname, Bewohnerin, ПІБ, ПІП, прізвище та ім'я, прізвище ім'я по батькові`,
  },
  firstName: { type: "text", headings: "given name, forename, Vorname, Vornamen" },
  lastName: {
    type: "text",
    headings: "surname, family name, Nachname, Familienname, Zuname, прізвище",
  },
  ownerName: {
    type: "text",
    headings: "Name des Eigentümers, Eigentümername, ПІБ власника",
    vagueHeadings: "owner, owners, Eigentümer, Eigentümerin, власник",
    isPlausible: isName,
    supersededBy: NAME_COLUMNS,
  },
  tenantName: {
    type: "text",
    headings: "Name des Mieters, Mietername, ПІБ орендаря",
    vagueHeadings: "tenant, tenants, Mieter, Mieterin, орендар, наймач",
    isPlausible: isName,
    supersededBy: NAME_COLUMNS,
  },
  ownerEmail: { type: "text", headings: combineHeadings(EMAIL_HEADINGS, OWNER_WORDS) },
  tenantEmail: { type: "text", headings: combineHeadings(EMAIL_HEADINGS, TENANT_WORDS) },
  ownerPhone: { type: "phone", headings: combineHeadings(PHONE_HEADINGS, OWNER_WORDS) },
  tenantPhone: { type: "phone", headings: combineHeadings(PHONE_HEADINGS, TENANT_WORDS) },
  email: {
    type: "text",
    headings: "mail, E-Mail-Adresse, пошта, електронна пошта",
    fallbackHeadings: `email address, mail address, Mailadresse, E-Mail privat, ел. пошта, електронна адреса, е-пошта,
      адреса електронної пошти`,
    allowsMultiple: true,
  },
  phone: {
    type: "phone",
    headings: "telephone, Telefon, mobile, Handy, телефон",
    fallbackHeadings: `phone number, phone no, telephone number, mobile number, mobile phone, cell, cell phone, home phone, tel,
      Tel.-Nr, Telefonnummer, Telefon privat, Rufnummer, Festnetz, Mobil, Mobiltelefon, Mobilnummer, Handynummer, тел,
      номер телефону, мобільний`,
    allowsMultiple: true,
  },
  relation: {
    type: "text",
    headings: "Verhältnis, відношення",
    fallbackHeadings:
      "owner/tenant, owner or tenant, Eigentümer/Mieter, Mieter/Eigentümer, власник/орендар",
    vagueHeadings:
      "role, relationship, status, type, Rolle, Art, Typ, Beziehung, роль, статус, тип",
    isPlausible: (text) => "value" in readRelation(text),
  },
  from: {
    type: "date",
    headings: "von, Einzug, move-in, від, заселення",
    fallbackHeadings: `move-in date, moved in, start date, lease start, since, Einzugsdatum, Einzug am, Mietbeginn, seit,
      дата заселення, first day, Erster Tag, перший день`,
  },
  to: {
    type: "date",
    headings: "bis, Auszug, move-out, до, виселення",
    fallbackHeadings: `move-out date, moved out, end date, lease end, until, Auszugsdatum, Auszug am, Mietende,
      дата виселення, last day, Letzter Tag, останній день`,
  },
} as const satisfies Columns;

export interface ParsedList {
  rows: ImportRow[];
  leftOut: LeftOut[];
  table?: TableReport;
}

/**
 * Parses a CSV or Excel file into rows of units and people, and reports the columns and lines that were skipped.
 * @throws the errors of `readTable`, if the file can't be parsed or lacks a required column
 */
export async function readList(
  file: string | Buffer,
  { required, now }: { required: readonly Column[]; now: Date },
  options: TableOptions = {},
): Promise<ParsedList> {
  const read = (readOptions: TableOptions) =>
    readTable(file, { columns: IMPORT_COLUMNS, required, now }, readOptions);
  const firstPass = await read(options);
  const columns = options.columns ? undefined : mapColumnsByPosition(firstPass.report);
  const table = columns ? await read({ ...options, columns }) : firstPass;
  markUnitsOfSeveralHouses(table);
  const { rows, report, leftOut: skippedItems } = table;
  for (const {
    column,
    heading,
    readAs,
    code,
    samples = [],
  } of report.columns.toReversed())
    if (!readAs && code !== "COLUMN_IGNORED" && samples.length > 0)
      skippedItems.unshift(
        toLeftOut(
          `column ${column}`,
          createFinding("COLUMN_LEFT_OUT", `is not imported: ${heading}`, { heading }),
        ),
      );
  const area = report.columns.find(({ readAs }) => readAs === "area");
  for (const { values } of rows)
    if (values.area === "0") delete values.area;
    else if (values.area && SQUARE_FEET.test(area?.heading ?? ""))
      values.area = (Number(values.area) * SQUARE_METRES_PER_FOOT).toFixed(2);
  const unitRows = removeSubheadings(
    removeFooter(rows.map(normaliseWhitespace), skippedItems),
    skippedItems,
  );
  return {
    rows: unitRows.flatMap((row) => toImportRows(row, skippedItems)),
    leftOut: skippedItems,
    table: report,
  };
}

/**
 * Assigns plain e-mail and phone columns to the owner or tenant whose name column precedes them, as in
 * `Owner;E-mail;Tenant;E-mail`.
 * @returns a value for the option `columns`, or undefined if the table doesn't have this layout
 */
function mapColumnsByPosition({ columns }: TableReport): string | undefined {
  let role = "";
  const contactColumns = columns.flatMap(({ column, readAs }) => {
    if (readAs === "ownerName" || readAs === "tenantName")
      role = readAs.replace("Name", "");
    if (readAs === "email" || readAs?.endsWith("Email"))
      return { column, role, field: "Email", readAs };
    return readAs === "phone" || readAs?.endsWith("Phone")
      ? { column, role, field: "Phone", readAs }
      : [];
  });
  const roles = new Set(contactColumns.map((contactColumn) => contactColumn.role));
  const pairs = contactColumns.flatMap(({ column, role, field, readAs }) =>
    readAs === field.toLowerCase() ? `${role}${field}:${column}` : [],
  );
  return roles.size === 2 && !roles.has("") ? pairs.join() || undefined : undefined;
}

/**
 * Replaces line breaks, tabs and no-break spaces in the cells with a plain space, because they are only there for the
 * layout.
 */
function normaliseWhitespace(
  row: Row<typeof IMPORT_COLUMNS>,
): Row<typeof IMPORT_COLUMNS> {
  const values = Object.entries(row.values).map(([column, value]) => [
    column,
    typeof value === "string"
      ? value.replace(/\s+/g, (run) => (/[^ \u3000]/.test(run) ? " " : run))
      : value,
  ]);
  return { ...row, values: Object.fromEntries(values) };
}

/**
 * Converts a spreadsheet line into rows for the import, one for each person. A line that names an owner and a tenant
 * gives two rows. If it also has a value that could belong to either, such as a date, it gives one row with an error.
 */
function toImportRows(
  { line, values, faults: cellErrors = {} }: Row<typeof IMPORT_COLUMNS>,
  skippedItems: LeftOut[],
): ImportRow[] {
  const rowPosition = `line ${line}`;
  const { firstName, lastName, ownerName, tenantName, name, ...rest } = values;
  const { ownerEmail, ownerPhone, tenantEmail, tenantPhone, ...row } = rest;
  const faults: ImportRow["faults"] = {};
  for (const column of typedKeys(cellErrors))
    faults[(/(Name|Email|Phone)$/.exec(column)?.[0].toLowerCase() ?? column) as Column] =
      cellErrors[column] as Finding;
  const people = mergeRoleColumns(row, [
    { name: buildFullName(firstName, name, lastName) },
    { name: ownerName, email: ownerEmail, phone: ownerPhone, relation: "owner" },
    { name: tenantName, email: tenantEmail, phone: tenantPhone, relation: "tenant" },
  ]).filter((person) => {
    const isVacant = VACANT.test(person.name ?? "");
    if (isVacant)
      skippedItems.push(
        toLeftOut(
          `${rowPosition}, column name`,
          createFinding("UNIT_VACANT", "says that nobody lives there"),
        ),
      );
    return (person.name || person.email || person.phone) && !isVacant;
  });
  if (people.length < 2)
    return [{ place: rowPosition, row: { ...people[0], ...row }, faults }];
  const personalColumn = (["email", "phone", "relation", "from", "to"] as const).find(
    (column) => column in row,
  );
  if (!personalColumn)
    return people.map((person) => ({
      place: rowPosition,
      row: { ...person, ...row },
      faults,
    }));
  faults[personalColumn] = createFinding(
    "PERSON_AMBIGUOUS",
    "may be the owner's or the tenant's; use one row for each, or leave one out with columns=ignore:…",
  );
  return [{ place: rowPosition, row, faults }];
}

type Person = Partial<
  Record<"name" | "email" | "phone" | "relation", string | undefined>
>;

/**
 * A line can have a general name column, and e-mail and phone columns for the owner or tenant. This assigns the owner's
 * details to the named person if that person is the owner, and likewise for the tenant. Details that come with their
 * own name column remain a separate person.
 */
function mergeRoleColumns(
  { relation = "tenant" }: { relation?: string },
  [mainPerson, ...roles]: [Person, ...Person[]],
): Person[] {
  const mainRelation = readRelation(relation);
  const samePerson = roles.find(
    (person) =>
      mainPerson.name &&
      !person.name &&
      (person.email || person.phone) &&
      "value" in mainRelation &&
      mainRelation.value === person.relation,
  );
  return [
    { ...samePerson, ...mainPerson },
    ...roles.filter((person) => person !== samePerson),
  ];
}

/**
 * Joins the name columns into a full name. A column `Name` may hold the surname, the first name or both, so the first
 * and last name are added only if it doesn't contain them yet.
 */
function buildFullName(first?: string, name?: string, last?: string): string {
  const toPaddedKey = (text = ""): string => ` ${nameKey(text).replaceAll(",", " ")} `;
  const ifMissing = (part?: string) =>
    part && !toPaddedKey(name).includes(toPaddedKey(part)) ? part : "";
  return [ifMissing(first), name, ifMissing(last)].filter(Boolean).join(" ");
}
