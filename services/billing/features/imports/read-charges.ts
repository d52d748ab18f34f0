/** Reads a spreadsheet of charges, and finds the unit and the payer of each charge. This code runs in a worker thread. */

import { createHash } from "node:crypto";
import { type FieldError, normalizeLine } from "#backbone/basics";
import type { Columns } from "#shared/tables/columns";
import {
  createFinding,
  type Finding,
  findTextProblem,
  toLeftOut,
} from "#shared/tables/findings";
import type { Row } from "#shared/tables/read-table";
import { STAIRCASE_COLUMN, UNIT_COLUMN } from "#shared/tables/unit-matcher";
import { nameKey } from "#shared/text/name-key";
import { MAX_AMOUNT } from "../../documents/basics/money.ts";
import { isPlausibleDay, plausibleYears } from "../../documents/basics/plausible-days.ts";
import { type Holder, listHolderDays } from "../../sources/house-fees/holders.ts";
import { MAX_CHARGE_TEXT, MAX_CHARGES } from "./schemas.ts";
import {
  applySign,
  applySignWords,
  askAboutSigns,
  checkSigns,
  DIRECTION_COLUMN,
  UNKNOWN_SIDE,
} from "./signs.ts";
import {
  type BuildingInfo,
  createUnitFinder,
  openSheet,
  type Sheet,
  type SheetInput,
  type Unit,
} from "./unit-sheet.ts";

const CHARGE_COLUMNS = {
  unit: UNIT_COLUMN,
  staircase: STAIRCASE_COLUMN,
  text: {
    type: "text",
    headings: "description, Beschreibung, Buchungstext, опис",
    fallbackHeadings: `purpose, item, details, Bezeichnung, Verwendungszweck, Zweck, Leistung, Kostenart, текст, призначення,
      призначення платежу, послуга`,
  },
  amount: {
    type: "amount",
    headings: "Betrag, сума",
    fallbackHeadings: `amount due, gross, gross amount, total, sum, Brutto, Bruttobetrag, Gesamtbetrag, Summe, Forderung,
      Sollbetrag, до сплати, нараховано`,
  },
  due: {
    type: "date",
    headings: "due date, due day, fällig, Fälligkeit, сплатити до",
    fallbackHeadings: `due on, due by, pay by, payable by, fällig am, fällig bis, Fälligkeitsdatum, Fälligkeitstag, zahlbar bis,
      Zahlungsziel, термін сплати, термін оплати, строк сплати`,
  },
  direction: DIRECTION_COLUMN,
} as const satisfies Columns;
const REQUIRED_COLUMNS = ["unit", "text", "amount", "due"] as const;
type Column = (typeof REQUIRED_COLUMNS)[number];

export interface ChargeRow {
  line: number;
  unitId: string;
  unitName: string;
  /** The owner or tenant who pays for the unit on the due day, or undefined if nobody is known for that day. */
  holder: Holder | undefined;
  text: string;
  /** The amount in minor units. It is negative for a refund. */
  amount: number;
  due: string;
  /** Identifies the charge across imports, as `{due day}/{unit id}/{hash of the text}`. */
  key: string;
}

/**
 * Reads a spreadsheet of charges. Invalid rows are reported in the result's `faults`.
 * @throws InvalidInputError, MalformedBodyError, TooMuchWorkError
 */
export async function readCharges(
  input: SheetInput<typeof CHARGE_COLUMNS>,
  building: BuildingInfo,
): Promise<Sheet<ChargeRow>> {
  const rawSheet = await openSheet(input, building, {
    columns: CHARGE_COLUMNS,
    required: REQUIRED_COLUMNS,
    money: { names: ["amount"] },
    maxRows: MAX_CHARGES,
  });
  const openedSheet = applySignWords(rawSheet, input, building);
  const { rows, lines: _, ...sheet } = openedSheet;
  const findUnit = createUnitFinder(building.units, rows);
  const result: Sheet<ChargeRow> = { ...sheet, rows: [] };
  for (const row of rows) {
    const { line, values } = row;
    if (values.amount === 0) {
      result.leftOut.push(
        toLeftOut(`line ${line}`, createFinding("AMOUNT_MISSING", "has the amount 0")),
      );
      continue;
    }
    const { unit, fault } = findUnit(values, values.due ?? "");
    const faults = findRowFaults(row, fault, building.now);
    const amount = applySign(values.amount ?? 0, values.direction);
    if (amount === undefined)
      faults.push({ path: `line ${line}, column direction`, ...UNKNOWN_SIDE });
    result.faults.push(...faults);
    if (unit && amount && faults.length === 0)
      result.rows.push(buildChargeRow(row, unit, amount));
  }
  checkSigns(openedSheet, result.rows);
  return { ...result, warnings: askAboutSigns(openedSheet, input.dryRun) };
}

function findRowFaults(
  { line, values, faults }: Row<typeof CHARGE_COLUMNS>,
  unitFault: Finding | undefined,
  now: Date,
): FieldError[] {
  const { text = "", amount = 1, due = "" } = values;
  const valueFaults: Partial<Record<Column, Finding | false | undefined>> = {
    unit: unitFault,
    text:
      text.length > MAX_CHARGE_TEXT
        ? createFinding(
            "TEXT_TOO_LONG",
            `must have at most ${MAX_CHARGE_TEXT} characters`,
            {
              max: MAX_CHARGE_TEXT,
            },
          )
        : findTextProblem(joinLines(text)),
    amount:
      Math.abs(amount) > MAX_AMOUNT &&
      createFinding("AMOUNT_TOO_LARGE", "is more than an invoice can have"),
    due:
      !isPlausibleDay(due, now) &&
      createFinding(
        "DAY_IMPLAUSIBLE",
        `must be in the years ${plausibleYears(now).join(" to ")}`,
      ),
  };
  return REQUIRED_COLUMNS.flatMap((column) => {
    const fault =
      faults?.[column] ??
      (column in values
        ? valueFaults[column]
        : createFinding("VALUE_MISSING", "is required"));
    return fault ? { path: `line ${line}, column ${column}`, ...fault } : [];
  });
}

/** Converts a cell's text, which may contain line breaks, into a single line. */
const joinLines = (text: string): string => normalizeLine(text.replace(/\s+/g, " "));

function buildChargeRow(
  { line, values }: Row<typeof CHARGE_COLUMNS>,
  { unitId, name: unitName, holders }: Unit,
  amount: number,
): ChargeRow {
  const { due = "" } = values;
  const text = joinLines(values.text ?? "");
  const holder = listHolderDays(holders, { from: due, to: due })[0]?.holder;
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
