/** Reads a spreadsheet of charges, and finds the unit and the payer of each. Runs in a worker thread. */
import { createHash } from "node:crypto";
import {
  type FieldError,
  InvalidInputError,
  lineFault,
  tidyLine,
} from "#backbone/basics";
import type { Columns } from "#shared/tables/columns";
import { countryOfZone } from "#shared/tables/conventions";
import { type Row, readTable } from "#shared/tables/read-table";
import type { LeftOut, TableOptions, TableReport } from "#shared/tables/schemas";
import { nameKey, unitKey } from "#shared/text/name-key";
import { TooMuchWorkError } from "#shared/workers/errors";
import { type Holder, within } from "../fees/holders.ts";
import type { UnitFacts } from "../fees/plan.ts";
import { MAX_AMOUNT } from "../money.ts";
import { isPlausibleDay, plausibleYears } from "../plausible-days.ts";
import { MAX_CHARGE_TEXT, MAX_CHARGES } from "./schemas.ts";

const CHARGES = {
  unit: {
    type: "text",
    headings: "flat, apartment, Wohnung, Einheit, квартира",
    otherwise: `unit name, unit no, unit number, flat no, flat number, apartment no, apartment number, apt, apt no, WE,
      WE-Nr, Whg, Whg-Nr, Wohnung Nr, Wohnungsnr, Wohnungsnummer, Wohneinheit, Einheit Nr, Mieteinheit, Top, кв, № кв,
      № квартири, номер квартири, приміщення`,
  },
  text: {
    type: "text",
    headings: "description, Beschreibung, Buchungstext, опис",
    otherwise: `purpose, item, details, Bezeichnung, Verwendungszweck, Zweck, Leistung, Kostenart, текст, призначення,
      призначення платежу, послуга`,
  },
  amount: {
    type: "amount",
    headings: "Betrag, сума",
    otherwise: `amount due, gross, gross amount, total, sum, Brutto, Bruttobetrag, Gesamtbetrag, Summe, Forderung,
      Sollbetrag, до сплати, нараховано`,
  },
  due: {
    type: "date",
    headings: "due date, due day, fällig, Fälligkeit, сплатити до",
    otherwise: `due on, due by, pay by, payable by, fällig am, fällig bis, Fälligkeitsdatum, Fälligkeitstag, zahlbar bis,
      Zahlungsziel, термін сплати, термін оплати, строк сплати`,
  },
} as const satisfies Columns;
const REQUIRED = ["unit", "text", "amount", "due"] as const;
type Column = (typeof REQUIRED)[number];

export interface SentCharges extends TableOptions {
  rows?: readonly Row<typeof CHARGES>["values"][] | undefined;
  csv?: string | undefined;
  /** In base64. */
  file?: string | undefined;
}

type Unit = Pick<UnitFacts, "unitId" | "name" | "holders">;
export interface House {
  units: readonly Unit[];
  currency: string;
  timeZone: string;
  now: Date;
}

export interface ChargeRow {
  line: number;
  unitId: string;
  unitName: string;
  /** undefined: nobody is known for the due day. */
  holder: Holder | undefined;
  text: string;
  amount: number;
  due: string;
  /** The same for equal due days, units and texts. It begins with the due day. */
  key: string;
}

export interface ReadCharges {
  rows: ChargeRow[];
  faults: FieldError[];
  leftOut: LeftOut[];
  table?: TableReport;
}

async function rowsOf(
  { rows, csv, file, ...options }: SentCharges,
  { currency, timeZone, now }: House,
): Promise<{ rows: Row<typeof CHARGES>[]; leftOut: LeftOut[]; report?: TableReport }> {
  const content = file === undefined ? csv : Buffer.from(file, "base64");
  if (content !== undefined)
    return readTable(
      content,
      { columns: CHARGES, required: REQUIRED, now, currency },
      { ...options, country: options.country ?? countryOfZone(timeZone) },
    );
  if (rows)
    return {
      rows: rows.map((values, index) => ({ line: index + 1, values })),
      leftOut: [],
    };
  throw new InvalidInputError("Send rows as JSON, or a file as text/csv or .xlsx.", {
    errors: [{ path: "/rows", message: "is required" }],
  });
}

/** @throws InvalidInputError, MalformedBodyError, TooMuchWorkError */
export async function readCharges(sent: SentCharges, house: House): Promise<ReadCharges> {
  const { rows, report, leftOut } = await rowsOf(sent, house);
  if (rows.length > MAX_CHARGES) throw new TooMuchWorkError(`${MAX_CHARGES} charges`);
  const byKey = Map.groupBy(house.units, ({ name }) => unitKey(name));
  const read: ReadCharges = {
    rows: [],
    faults: [],
    leftOut,
    ...(report && { table: report }),
  };
  for (const row of rows) {
    const { line, values } = row;
    if (values.amount === 0) {
      leftOut.push({ path: `line ${line}`, reason: "has the amount 0" });
      continue;
    }
    const unit = unitNamed(byKey, values.unit ?? "");
    const faults = faultsOf(row, unit, house.now);
    read.faults.push(...faults);
    if (unit && faults.length === 0) read.rows.push(chargeOf(row, unit));
  }
  return read;
}

/** Older units may share a key; then the exact spelling decides. */
function unitNamed(
  byKey: ReadonlyMap<string, Unit[]>,
  written: string,
): Unit | undefined {
  const alike = byKey.get(unitKey(written)) ?? [];
  const [unit, twin] =
    alike.length > 1 ? alike.filter(({ name }) => name === written) : alike;
  return twin ? undefined : unit;
}

function faultsOf(
  { line, values, faults }: Row<typeof CHARGES>,
  unit: Unit | undefined,
  now: Date,
): FieldError[] {
  const { text = "", amount = 1, due = "" } = values;
  const wrong: Partial<Record<Column, string | false | undefined>> = {
    unit: !unit && "does not name one unit of this building",
    text:
      text.length > MAX_CHARGE_TEXT
        ? `must have at most ${MAX_CHARGE_TEXT} characters`
        : lineFault(oneLine(text)),
    amount:
      amount < 0
        ? "must not be negative; issue a credit note instead"
        : amount > MAX_AMOUNT && "is more than an invoice can have",
    due:
      !isPlausibleDay(due, now) &&
      `must be in the years ${plausibleYears(now).join(" to ")}`,
  };
  return REQUIRED.flatMap((column) => {
    const message =
      faults?.[column] ?? (column in values ? wrong[column] : "is required");
    return message ? { path: `line ${line}, column ${column}`, message } : [];
  });
}

/** A cell may have line breaks. */
const oneLine = (text: string): string => tidyLine(text.replace(/\s+/g, " "));

function chargeOf(
  { line, values }: Row<typeof CHARGES>,
  { unitId, name: unitName, holders }: Unit,
): ChargeRow {
  const { amount = 0, due = "" } = values;
  const text = oneLine(values.text ?? "");
  const holder = within(holders, { from: due, to: due })[0]?.holder;
  const hash = createHash("sha256")
    .update(nameKey(text))
    .digest("base64url")
    .slice(0, 22);
  return {
    line,
    unitId,
    unitName,
    holder,
    text,
    amount,
    due,
    key: `${due}/${unitId}/${hash}`,
  };
}
