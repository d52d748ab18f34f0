/** Reads a spreadsheet of charges, and finds the unit and the payer of each. Runs in a worker thread. */

import { createHash } from "node:crypto";
import { type FieldError, tidyLine } from "#backbone/basics";
import type { Columns } from "#shared/tables/columns";
import { type Finding, finding, findTextFault, toLeftOut } from "#shared/tables/findings";
import type { Row } from "#shared/tables/read-table";
import { nameKey } from "#shared/text/name-key";
import { MAX_AMOUNT } from "../basics/money.ts";
import { isPlausibleDay, plausibleYears } from "../basics/plausible-days.ts";
import { type Holder, within } from "../house-fees/holders.ts";
import { MAX_CHARGE_TEXT, MAX_CHARGES } from "./schemas.ts";
import {
  applySign,
  checkSigns,
  DIRECTION_COLUMN,
  UNKNOWN_SIDE,
  warnOfSigns,
  withSignWords,
} from "./signs.ts";
import {
  createUnitFinder,
  type House,
  openSheet,
  type Sent,
  type Sheet,
  UNIT_COLUMN,
  type Unit,
} from "./unit-sheet.ts";

const CHARGES = {
  unit: UNIT_COLUMN,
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
  direction: DIRECTION_COLUMN,
} as const satisfies Columns;
const REQUIRED = ["unit", "text", "amount", "due"] as const;
type Column = (typeof REQUIRED)[number];

export interface ChargeRow {
  line: number;
  unitId: string;
  unitName: string;
  /** undefined: nobody is known for the due day. */
  holder: Holder | undefined;
  text: string;
  /** Below 0 for a refund. */
  amount: number;
  due: string;
  /** The same for equal due days, units and texts. It begins with the due day. */
  key: string;
}

/** @throws InvalidInputError, MalformedBodyError, TooMuchWorkError */
export async function readCharges(
  sent: Sent<typeof CHARGES>,
  house: House,
): Promise<Sheet<ChargeRow>> {
  const written = await openSheet(sent, house, {
    columns: CHARGES,
    required: REQUIRED,
    money: { names: ["amount"] },
    maxRows: MAX_CHARGES,
  });
  const opened = withSignWords(written, sent, house);
  const { rows, lines: _, ...sheet } = opened;
  const findUnit = createUnitFinder(house.units);
  const read: Sheet<ChargeRow> = { ...sheet, rows: [], warnings: warnOfSigns(opened) };
  for (const row of rows) {
    const { line, values } = row;
    if (values.amount === 0) {
      read.leftOut.push(
        toLeftOut(`line ${line}`, finding("AMOUNT_MISSING", "has the amount 0")),
      );
      continue;
    }
    const { unit, fault } = findUnit(values.unit, values.due ?? "");
    const faults = faultsOf(row, fault, house.now);
    const amount = applySign(values.amount ?? 0, values.direction);
    if (amount === undefined)
      faults.push({ path: `line ${line}, column direction`, ...UNKNOWN_SIDE });
    read.faults.push(...faults);
    if (unit && amount && faults.length === 0)
      read.rows.push(chargeOf(row, unit, amount));
  }
  checkSigns(opened, read.rows);
  return read;
}

function faultsOf(
  { line, values, faults }: Row<typeof CHARGES>,
  unitFault: Finding | undefined,
  now: Date,
): FieldError[] {
  const { text = "", amount = 1, due = "" } = values;
  const wrong: Partial<Record<Column, Finding | false | undefined>> = {
    unit: unitFault,
    text:
      text.length > MAX_CHARGE_TEXT
        ? finding("TEXT_TOO_LONG", `must have at most ${MAX_CHARGE_TEXT} characters`, {
            max: MAX_CHARGE_TEXT,
          })
        : findTextFault(oneLine(text)),
    amount:
      Math.abs(amount) > MAX_AMOUNT &&
      finding("AMOUNT_TOO_LARGE", "is more than an invoice can have"),
    due:
      !isPlausibleDay(due, now) &&
      finding(
        "DAY_IMPLAUSIBLE",
        `must be in the years ${plausibleYears(now).join(" to ")}`,
      ),
  };
  return REQUIRED.flatMap((column) => {
    const fault =
      faults?.[column] ??
      (column in values ? wrong[column] : finding("VALUE_MISSING", "is required"));
    return fault ? { path: `line ${line}, column ${column}`, ...fault } : [];
  });
}

/** A cell may have line breaks. */
const oneLine = (text: string): string => tidyLine(text.replace(/\s+/g, " "));

function chargeOf(
  { line, values }: Row<typeof CHARGES>,
  { unitId, name: unitName, holders }: Unit,
  amount: number,
): ChargeRow {
  const { due = "" } = values;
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
