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
  const { rows, report, leftOut } = await readTable(
    file,
    { columns: HOUSE, required, now },
    options,
  );
  const flats = withoutSubheadings(
    withoutFooter(rows.map(withPlainBlanks), leftOut),
    leftOut,
  );
  return { rows: flats.flatMap((row) => placed(row, leftOut)), leftOut, table: report };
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
  const { firstName, lastName, ownerName, tenantName, name, ...row } = values;
  const faults: PlacedRow["faults"] = {};
  for (const column of namesOf(all))
    faults[column.endsWith("Name") ? "name" : (column as Column)] = all[
      column
    ] as Finding;
  const people = [
    { name: wholeName(firstName, name, lastName) },
    { name: ownerName, relation: "owner" },
    { name: tenantName, relation: "tenant" },
  ].filter((person) => {
    const isVacant = VACANT.test(person.name ?? "");
    if (isVacant)
      leftOut.push(
        toLeftOut(
          `${place}, column name`,
          finding("UNIT_VACANT", "says that nobody lives there"),
        ),
      );
    return person.name && !isVacant;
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

/** `Name` is the surname beside `Vorname`, the first name beside `Прізвище`, or holds both already. */
function wholeName(first?: string, name?: string, last?: string): string {
  const words = (text = ""): string => ` ${nameKey(text).replaceAll(",", " ")} `;
  const lacking = (part?: string) =>
    part && !words(name).includes(words(part)) ? part : "";
  return [lacking(first), name, lacking(last)].filter(Boolean).join(" ");
}
