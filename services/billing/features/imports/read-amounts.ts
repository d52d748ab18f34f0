/**
 * Reads spreadsheets of opening balances, and spreadsheets of units' individual fee amounts. This code runs in a worker
 * thread.
 */

import type { Columns } from "#shared/tables/columns";
import { createFinding, type Finding, toLeftOut } from "#shared/tables/findings";
import { STAIRCASE_COLUMN, UNIT_COLUMN } from "#shared/tables/unit-matcher";
import { MAX_AMOUNT } from "../../documents/basics/money.ts";
import { MAX_SHEET_ROWS } from "./schemas.ts";
import {
  applySign,
  applySignWords,
  askAboutSigns,
  checkSigns,
  DIRECTION_COLUMN,
  parseSign,
  UNKNOWN_SIDE,
} from "./signs.ts";
import {
  AMBIGUOUS_AMOUNT_COLUMN,
  type BuildingInfo,
  createUnitFinder,
  type OpenedSheet,
  openSheet,
  rejectAmountColumn,
  type Sheet,
  type SheetInput,
  type Unit,
} from "./unit-sheet.ts";

const isDebtOrCreditWord = (text = ""): boolean =>
  /\p{L}/u.test(text) && parseSign(text) !== 0;

/**
 * Reads a cell of the debit/credit column, and returns 1 for a debt, -1 for credit, or 0 if the text is unknown. A word
 * such as "credit" is unambiguous. A plus or minus is only the number's sign, so its meaning depends on `positiveSide`.
 * @param positiveSide 1 if positive numbers in this file are debts, and -1 if they are credit
 */
const parseSide = (text: string | undefined, positiveSide: number): number =>
  parseSign(text) * (isDebtOrCreditWord(text) ? 1 : positiveSide);

const BALANCE_COLUMNS = {
  unit: UNIT_COLUMN,
  staircase: STAIRCASE_COLUMN,
  name: {
    type: "text",
    headings: "payer, Zahler, платник, ПІБ",
    fallbackHeadings:
      "owner, tenant, resident, surname, last name, Eigentümer, Mieter, Bewohner, Nachname, власник, орендар, прізвище",
  },
  amount: {
    type: "amount",
    headings: "",
    fallbackHeadings: `amount, balance, opening balance, Betrag, Saldo, Anfangssaldo, Saldovortrag, Kontostand, сума, сальдо,
      початкове сальдо, залишок`,
    supersededByMapped: ["debt", "credit"],
  },
  debt: {
    type: "amount",
    headings: "",
    vagueHeadings:
      "arrears, owed, outstanding, debit, Rückstand, Nachzahlung, Forderung, offener Betrag, Soll, борг, заборгованість",
    supersededByMapped: ["amount"],
  },
  credit: {
    type: "amount",
    headings: "",
    fallbackHeadings: "credit, prepaid, Guthaben, Haben, переплата",
    supersededByMapped: ["amount"],
  },
  direction: {
    ...DIRECTION_COLUMN,
    vagueHeadings: "type, status, Art, Typ, тип",
    isPlausible: isDebtOrCreditWord,
  },
} as const satisfies Columns;

const AMOUNT_COLUMNS = {
  unit: UNIT_COLUMN,
  staircase: STAIRCASE_COLUMN,
  amount: {
    type: "amount",
    headings: "",
    fallbackHeadings: `amount, fee, house fee, monthly fee, monthly amount, service charge, rent, total, Betrag, Hausgeld, Wohngeld,
      Hausgeld monatlich, Monatsbetrag, Vorauszahlung, Miete, Gesamt, Summe, сума, внесок, щомісячний внесок`,
  },
  direction: DIRECTION_COLUMN,
} as const satisfies Columns;

interface ParsedRow {
  line: number;
  values: {
    unit?: string;
    staircase?: string;
    name?: string;
    amount?: number;
    debt?: number;
    credit?: number;
    direction?: string;
  };
  faults?: Partial<Record<string, Finding>>;
}

export interface AmountRow {
  line: number;
  unit: Unit;
  name: string | undefined;
  /** The amount in minor units, or null if the cell is empty. */
  amount: number | null;
}

/**
 * Finds the unit and the amount of each row. Invalid rows are reported in the sheet's `faults`.
 * @param toAmount returns a row's amount, null if the amount is empty, or undefined if the row's direction is invalid
 */
function resolveUnits(
  openedSheet: OpenedSheet<ParsedRow>,
  { units, day = "" }: BuildingInfo,
  toAmount: (values: ParsedRow["values"]) => number | null | undefined,
): Sheet<AmountRow> {
  const { lines: _, ...sheet } = openedSheet;
  const findUnit = createUnitFinder(units, sheet.rows);
  const rows = sheet.rows.flatMap(({ line, values, faults }) => {
    const { unit, fault: unitFault } = findUnit(values, day);
    const amount = toAmount(values);
    if (!unit && amount === null && !faults) {
      sheet.leftOut.push(
        toLeftOut(`line ${line}`, createFinding("AMOUNT_MISSING", "has no amount")),
      );
      return [];
    }
    const rowFaults = Object.entries({
      ...(unitFault && { unit: unitFault }),
      ...(Math.abs(amount ?? 0) > MAX_AMOUNT && {
        amount: createFinding("AMOUNT_TOO_LARGE", "is more than an invoice can have"),
      }),
      ...(amount === undefined && { direction: UNKNOWN_SIDE }),
      ...faults,
    });
    for (const [column, fault] of rowFaults)
      sheet.faults.push({ path: `line ${line}, column ${column}`, ...fault });
    return unit && rowFaults.length === 0
      ? [{ line, unit, name: values.name, amount: amount ?? null }]
      : [];
  });
  checkSigns(openedSheet, rows);
  return { ...sheet, rows };
}

/**
 * Returns what a positive amount means in a sheet that has the columns debt, credit and amount. The amount must be debt
 * minus credit in every row ("debt"), or credit minus debt in every row ("credit"). Any other sheet is rejected.
 */
function detectPositiveSide(sheet: Sheet<ParsedRow>): "debt" | "credit" {
  const holdsInEveryRow = (sign: number): boolean =>
    sheet.rows.every(
      ({ values: { amount, debt = 0, credit = 0 }, faults }) =>
        faults || amount === undefined || sign * amount === debt - Math.abs(credit),
    );
  if (holdsInEveryRow(1)) return "debt";
  if (holdsInEveryRow(-1)) return "credit";
  return rejectAmountColumn(sheet.table, AMBIGUOUS_AMOUNT_COLUMN);
}

/**
 * Reads a spreadsheet of opening balances. In the result, a positive amount is a debt.
 * @param positiveMeans what a positive amount in the file means, unless the file's other columns show it
 * @throws InvalidInputError, MalformedBodyError, TooMuchWorkError
 */
export async function readBalances(
  input: SheetInput<typeof BALANCE_COLUMNS>,
  building: BuildingInfo,
  positiveMeans: "debt" | "credit",
): Promise<Sheet<AmountRow>> {
  const openedSheet = await openSheet(input, building, {
    columns: BALANCE_COLUMNS,
    required: ["unit"],
    money: { names: ["amount", "debt", "credit"] },
    maxRows: MAX_SHEET_ROWS,
  });
  const sheet = applySignWords(openedSheet, input, building);
  const recognisedColumns = sheet.table?.columns.map(({ readAs }) => readAs) ?? [
    "amount",
  ];
  if (!["amount", "debt", "credit"].some((name) => recognisedColumns.includes(name)))
    rejectAmountColumn(sheet.table, createFinding("COLUMN_MISSING", "is missing"));
  if (
    recognisedColumns.includes("amount") &&
    recognisedColumns.includes("debt") !== recognisedColumns.includes("credit")
  )
    rejectAmountColumn(sheet.table, AMBIGUOUS_AMOUNT_COLUMN);
  const hasBothSides =
    recognisedColumns.includes("debt") && recognisedColumns.includes("credit");
  const hasDirection = recognisedColumns.includes("direction");
  // If there is a debt column, the sign in the credit column is ignored, because files write credit with or without a
  // minus. If credit is the only column, a minus in it marks a debt.
  const normalizeCredit = recognisedColumns.includes("debt")
    ? Math.abs
    : (credit: number): number => credit;
  const hasDebtColumnWithoutDirection =
    recognisedColumns.includes("debt") && !hasDirection;
  const sign = { debt: 1, credit: -1 }[
    hasDebtColumnWithoutDirection ? detectPositiveSide(sheet) : positiveMeans
  ];
  function computeNetDebt({
    debt,
    credit,
    direction,
  }: ParsedRow["values"]): number | null {
    if (debt === undefined && credit === undefined) return null;
    const net = (debt ?? 0) - normalizeCredit(credit ?? 0);
    const side = hasBothSides ? 0 : parseSide(direction, debt === undefined ? -1 : 1);
    return Math.abs(net) * side || net;
  }
  const balances = resolveUnits(sheet, building, (values) => {
    const { amount, direction } = values;
    if (amount === undefined) return computeNetDebt(values);
    if (amount === 0 || !hasDirection) return sign * amount;
    return Math.abs(amount) * parseSide(direction, sign) || undefined;
  });
  return { ...balances, warnings: askAboutSigns(sheet, input.dryRun) };
}

/**
 * Reads a spreadsheet of units' individual fee amounts, and returns at most one row for each unit.
 * @throws InvalidInputError, MalformedBodyError, TooMuchWorkError
 */
export async function readAmounts(
  input: SheetInput<typeof AMOUNT_COLUMNS>,
  building: BuildingInfo,
): Promise<Sheet<AmountRow>> {
  const openedSheet = await openSheet(input, building, {
    columns: AMOUNT_COLUMNS,
    required: ["unit", "amount"],
    money: { names: ["amount"] },
    maxRows: MAX_SHEET_ROWS,
  });
  const sheet = resolveUnits(openedSheet, building, ({ amount, direction }) =>
    amount === undefined ? null : applySign(amount, direction),
  );
  const rows = new Map<Unit, AmountRow>();
  for (const row of sheet.rows) {
    const { line, unit, amount } = row;
    const path = `line ${line}, column amount`;
    // A unit may have a second row with the same amount or no amount, because lists of owners have a row for each joint
    // owner.
    const earlierAmount = rows.get(unit)?.amount ?? null;
    if ((amount ?? 0) < 0)
      sheet.faults.push({
        path,
        ...createFinding("AMOUNT_NEGATIVE", "must not be below 0"),
      });
    else if (earlierAmount === null) rows.set(unit, row);
    else if ((amount ?? earlierAmount) !== earlierAmount)
      sheet.faults.push({
        path,
        ...createFinding("VALUE_CONFLICT", "differs from an earlier row"),
      });
  }
  return { ...sheet, rows: [...rows.values()] };
}
