/** The columns of a manager's spreadsheet, and how its rows become rows of a list. */

import { namesOf } from "#backbone/basics";
import type { Columns } from "#shared/tables/columns";
import { type Finding, finding, toLeftOut } from "#shared/tables/findings";
import { type Row, readTable } from "#shared/tables/read-table";
import type { LeftOut, TableOptions, TableReport } from "#shared/tables/schemas";
import { nameKey } from "#shared/text/name-key";
import { withoutFooter } from "./list-footer.ts";
import { type Column, type PlacedRow, relationOf } from "./list-rows.ts";
import { withoutSubheadings } from "./list-subheadings.ts";

/** A column `Owner` may hold names, or ticks. */
const isName = (text: string): boolean =>
  /\p{L}\p{L}/u.test(text) &&
  !/^(yes|no|true|false|ja|nein|wahr|falsch|так|ні)$/i.test(text);
const NAMES = ["name", "firstName", "lastName"];
const VACANT = /^(vacant|empty|leer|leerstand|leerstehend|unbewohnt|вільна|порожня)$/i;

const OTHER_MEASURE =
  /(?<!\p{L})(?:zi|zimmer|räume|(?:bed)?rooms?|beds?|кімн\p{L}*|(?:sq)?yd|yards)(?!\p{L})/iu;
const SQUARE_FEET = /(?<!\p{L})(?:(?:sq)?ft|feet|foot|sf)(?!\p{L})/iu;
const SQUARE_METRES_PER_FOOT = 0.09290304;

const MAIL = "email, mail, email address, E-Mail-Adresse, пошта";
const PHONE = "phone, telephone, mobile, tel, Telefon, Handy, Mobil, телефон";
const OWNER = "owner, owner's, of owner, Eigentümer, des Eigentümers, власника";
const TENANT = "tenant, tenant's, of tenant, Mieter, des Mieters, орендаря";
/** `E-Mail Mieter` and `Mieter E-Mail`. */
const withRole = (words: string, roles: string): string =>
  words
    .split(",")
    .flatMap((word) => roles.split(",").flatMap((role) => [word + role, role + word]))
    .join();

const HOUSE = {
  unit: {
    type: "text",
    headings: "flat, apartment, Wohnung, Einheit, квартира",
    otherwise: `unit name, unit no, unit number, flat no, flat number, apartment no, apartment number, apt,
      apt no, WE, WE-Nr, Whg, Whg-Nr, Wohnung Nr, Wohnungsnr, Wohnungsnummer, Wohneinheit, Einheit Nr, Mieteinheit,
      Top, кв, № кв, № квартири, номер квартири, приміщення`,
    firstOfTwo: "name",
  },
  floor: {
    type: "floor",
    headings: "Etage, Stockwerk, поверх",
    otherwise: "storey, floor no, floor number, Geschoss, Stock",
    vague: "level, Lage",
    fits: (text) => /^(eg|erdgeschoss|ground|\d\.? ?og)\b/i.test(text),
  },
  share: {
    type: "decimal",
    headings: "Anteil, Miteigentumsanteil, MEA, частка",
    otherwise: `shares, ownership share, Anteile, Miteigentumsanteile, MEA-Anteil, MEA/1000, MEA/10000, Tausendstel,
      частка власності`,
  },
  area: {
    type: "decimal",
    headings: "living area, Wohnfläche, площа",
    otherwise: `floor area, size, m², sqm, qm, Fläche, Größe, Wfl, Wohn-/Nutzfläche, Nutzfläche, загальна площа`,
    // `Area` may also name a part of the estate, and `Size` may count rooms.
    misfits: (text, heading) =>
      !/^\d/.test(text) || OTHER_MEASURE.test(`${heading} ${text}`),
    dispensable: true,
  },
  staircase: {
    type: "text",
    headings: "stairwell, entrance, Treppenhaus, Aufgang, Stiege, під'їзд",
    otherwise: "stair, Eingang, Hauseingang, Treppe, секція",
    dispensable: true,
  },
  name: {
    type: "text",
    headings: "person, Bewohner, ім'я, мешканець",
    otherwise: `full name, resident, resident name, occupant, Vor- und Nachname, Name Vorname, Vorname Name,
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
    vague: "owner, owners, Eigentümer, Eigentümerin, власник",
    fits: isName,
    unless: NAMES,
  },
  tenantName: {
    type: "text",
    headings: "Name des Mieters, Mietername, ПІБ орендаря",
    vague: "tenant, tenants, Mieter, Mieterin, орендар, наймач",
    fits: isName,
    unless: NAMES,
  },
  ownerEmail: { type: "text", headings: withRole(MAIL, OWNER) },
  tenantEmail: { type: "text", headings: withRole(MAIL, TENANT) },
  ownerPhone: { type: "phone", headings: withRole(PHONE, OWNER) },
  tenantPhone: { type: "phone", headings: withRole(PHONE, TENANT) },
  email: {
    type: "text",
    headings: "mail, E-Mail-Adresse, пошта, електронна пошта",
    otherwise: `email address, mail address, Mailadresse, E-Mail privat, ел. пошта, електронна адреса, е-пошта,
      адреса електронної пошти`,
    several: true,
  },
  phone: {
    type: "phone",
    headings: "telephone, Telefon, mobile, Handy, телефон",
    otherwise: `phone number, phone no, telephone number, mobile number, mobile phone, cell, cell phone, home phone, tel,
      Tel.-Nr, Telefonnummer, Telefon privat, Rufnummer, Festnetz, Mobil, Mobiltelefon, Mobilnummer, Handynummer, тел,
      номер телефону, мобільний`,
    several: true,
  },
  relation: {
    type: "text",
    headings: "Verhältnis, відношення",
    otherwise:
      "owner/tenant, owner or tenant, Eigentümer/Mieter, Mieter/Eigentümer, власник/орендар",
    vague:
      "role, relationship, status, type, Rolle, Art, Typ, Beziehung, роль, статус, тип",
    fits: (text) => "value" in relationOf(text),
  },
  from: {
    type: "date",
    headings: "von, Einzug, move-in, від, заселення",
    otherwise: `move-in date, moved in, start date, lease start, since, Einzugsdatum, Einzug am, Mietbeginn, seit,
      дата заселення`,
  },
  to: {
    type: "date",
    headings: "bis, Auszug, move-out, до, виселення",
    otherwise: `move-out date, moved out, end date, lease end, until, Auszugsdatum, Auszug am, Mietende,
      дата виселення`,
  },
} as const satisfies Columns;

export interface ReadList {
  rows: PlacedRow[];
  leftOut: LeftOut[];
  table?: TableReport;
}

/** @throws what `readTable` throws */
export async function readList(
  file: string | Buffer,
  { required, now }: { required: readonly Column[]; now: Date },
  options: TableOptions = {},
): Promise<ReadList> {
  const read = (used: TableOptions) =>
    readTable(file, { columns: HOUSE, required, now }, used);
  const first = await read(options);
  const columns = options.columns ? undefined : assignByPlace(first.report);
  const { rows, report, leftOut } = columns ? await read({ ...options, columns }) : first;
  for (const {
    column,
    heading,
    readAs,
    code,
    samples = [],
  } of report.columns.toReversed())
    if (!readAs && code !== "COLUMN_IGNORED" && samples.length > 0)
      leftOut.unshift(
        toLeftOut(
          `column ${column}`,
          finding("COLUMN_LEFT_OUT", `is not imported: ${heading}`, { heading }),
        ),
      );
  const area = report.columns.find(({ readAs }) => readAs === "area");
  for (const { values } of rows)
    if (values.area === "0") delete values.area;
    else if (values.area && SQUARE_FEET.test(area?.heading ?? ""))
      values.area = (Number(values.area) * SQUARE_METRES_PER_FOOT).toFixed(2);
  const flats = withoutSubheadings(
    withoutFooter(rows.map(withPlainBlanks), leftOut),
    leftOut,
  );
  return { rows: flats.flatMap((row) => placed(row, leftOut)), leftOut, table: report };
}

/** In `Owner;E-mail;Tenant;E-mail`, each address is that of the name before it. @returns a mapping, if the table is like that */
function assignByPlace({ columns }: TableReport): string | undefined {
  let role = "";
  const found = columns.flatMap(({ column, readAs }) => {
    if (readAs === "ownerName" || readAs === "tenantName")
      role = readAs.replace("Name", "");
    if (readAs === "email" || readAs?.endsWith("Email"))
      return { column, role, field: "Email", readAs };
    return readAs === "phone" || readAs?.endsWith("Phone")
      ? { column, role, field: "Phone", readAs }
      : [];
  });
  const roles = new Set(found.map((one) => one.role));
  const pairs = found.flatMap(({ column, role, field, readAs }) =>
    readAs === field.toLowerCase() ? `${role}${field}:${column}` : [],
  );
  return roles.size === 2 && !roles.has("") ? pairs.join() || undefined : undefined;
}

/** A line break, a tab or a no-break space in a cell only lays it out. */
function withPlainBlanks(row: Row<typeof HOUSE>): Row<typeof HOUSE> {
  const values = Object.entries(row.values).map(([column, value]) => [
    column,
    typeof value === "string"
      ? value.replace(/\s+/g, (run) => (/[^ \u3000]/.test(run) ? " " : run))
      : value,
  ]);
  return { ...row, values: Object.fromEntries(values) };
}

/** A line that names an owner and a tenant yields two rows. */
function placed(
  { line, values, faults: all = {} }: Row<typeof HOUSE>,
  leftOut: LeftOut[],
): PlacedRow[] {
  const place = `line ${line}`;
  const { firstName, lastName, ownerName, tenantName, name, ...rest } = values;
  const { ownerEmail, ownerPhone, tenantEmail, tenantPhone, ...row } = rest;
  const faults: PlacedRow["faults"] = {};
  for (const column of namesOf(all))
    faults[(/(Name|Email|Phone)$/.exec(column)?.[0].toLowerCase() ?? column) as Column] =
      all[column] as Finding;
  const people = joinRoles(row, [
    { name: wholeName(firstName, name, lastName) },
    { name: ownerName, email: ownerEmail, phone: ownerPhone, relation: "owner" },
    { name: tenantName, email: tenantEmail, phone: tenantPhone, relation: "tenant" },
  ]).filter((person) => {
    const isVacant = VACANT.test(person.name ?? "");
    if (isVacant)
      leftOut.push(
        toLeftOut(
          `${place}, column name`,
          finding("UNIT_VACANT", "says that nobody lives there"),
        ),
      );
    return (person.name || person.email || person.phone) && !isVacant;
  });
  if (people.length < 2) return [{ place, row: { ...people[0], ...row }, faults }];
  const personal = (["email", "phone", "relation", "from", "to"] as const).find(
    (one) => one in row,
  );
  if (!personal)
    return people.map((person) => ({ place, row: { ...person, ...row }, faults }));
  faults[personal] = finding(
    "PERSON_AMBIGUOUS",
    "may be the owner's or the tenant's; use one row for each, or leave one out with columns=ignore:…",
  );
  return [{ place, row, faults }];
}

type Person = Partial<
  Record<"name" | "email" | "phone" | "relation", string | undefined>
>;

/** An address of the owner or the tenant that has no name of its own is that of the row's person, if they are that. */
function joinRoles(
  { relation = "tenant" }: { relation?: string },
  [named, ...roles]: [Person, ...Person[]],
): Person[] {
  const own = relationOf(relation);
  const same = roles.find(
    (one) =>
      named.name &&
      !one.name &&
      (one.email || one.phone) &&
      "value" in own &&
      own.value === one.relation,
  );
  return [{ ...same, ...named }, ...roles.filter((one) => one !== same)];
}

/** `Name` is the surname beside `Vorname`, the first name beside `Прізвище`, or holds both already. */
function wholeName(first?: string, name?: string, last?: string): string {
  const words = (text = ""): string => ` ${nameKey(text).replaceAll(",", " ")} `;
  const lacking = (part?: string) =>
    part && !words(name).includes(words(part)) ? part : "";
  return [lacking(first), name, lacking(last)].filter(Boolean).join(" ");
}
