/** Reads spreadsheets of opening balances and of units' own amounts. Runs in a worker thread. */

import type { Columns } from "#shared/tables/columns";
import { type Finding, finding, toLeftOut } from "#shared/tables/findings";
import { MAX_AMOUNT } from "../basics/money.ts";
import { MAX_SHEET_ROWS } from "./schemas.ts";
import {
  applySign,
  checkSigns,
  DIRECTION_COLUMN,
  parseSign,
  UNKNOWN_SIDE,
  warnOfSigns,
  withSignWords,
} from "./signs.ts";
import {
  createUnitFinder,
  type House,
  type Opened,
  openSheet,
  refuseAmounts,
  SEVERAL_AMOUNTS,
  type Sent,
  type Sheet,
  UNIT_COLUMN,
  type Unit,
} from "./unit-sheet.ts";

const isSideWord = (text = ""): boolean => /\p{L}/u.test(text) && parseSign(text) !== 0;

/** A word names the side, but a plus only says that the number is positive. @param positive the side of such a number */
const parseSide = (text: string | undefined, positive: number): number =>
  parseSign(text) * (isSideWord(text) ? 1 : positive);

const BALANCES = {
  unit: UNIT_COLUMN,
  name: {
    type: "text",
    headings: "payer, Zahler, платник, ПІБ",
    otherwise:
      "owner, tenant, resident, surname, last name, Eigentümer, Mieter, Bewohner, Nachname, власник, орендар, прізвище",
  },
  amount: {
    type: "amount",
    headings: "",
    otherwise: `amount, balance, opening balance, Betrag, Saldo, Anfangssaldo, Saldovortrag, Kontostand, сума, сальдо,
      початкове сальдо, залишок`,
    unlessNamed: ["debt", "credit"],
  },
  debt: {
    type: "amount",
    headings: "",
    vague:
      "arrears, owed, outstanding, debit, Rückstand, Nachzahlung, Forderung, offener Betrag, Soll, борг, заборгованість",
    unlessNamed: ["amount"],
  },
  credit: {
    type: "amount",
    headings: "",
    otherwise: "credit, prepaid, Guthaben, Haben, переплата",
    unlessNamed: ["amount"],
  },
  direction: {
    ...DIRECTION_COLUMN,
    vague: "type, status, Art, Typ, тип",
    fits: isSideWord,
  },
} as const satisfies Columns;

const AMOUNTS = {
  unit: UNIT_COLUMN,
  amount: {
    type: "amount",
    headings: "",
    otherwise: `amount, fee, house fee, monthly fee, monthly amount, service charge, rent, total, Betrag, Hausgeld, Wohngeld,
      Hausgeld monatlich, Monatsbetrag, Vorauszahlung, Miete, Gesamt, Summe, сума, внесок, щомісячний внесок`,
  },
  direction: DIRECTION_COLUMN,
} as const satisfies Columns;

interface Cells {
  line: number;
  values: {
    unit?: string;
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
  /** null: its cell is blank. */
  amount: number | null;
}

/** @param toAmount answers null for a blank, and undefined if the direction does not fit */
function findUnits(
  opened: Opened<Cells>,
  { units, day = "" }: House,
  toAmount: (values: Cells["values"]) => number | null | undefined,
): Sheet<AmountRow> {
  const { lines: _, ...sheet } = opened;
  const findUnit = createUnitFinder(units);
  const rows = sheet.rows.flatMap(({ line, values, faults }) => {
    const { unit, fault: unitFault } = findUnit(values.unit, day);
    const amount = toAmount(values);
    if (!unit && amount === null && !faults) {
      sheet.leftOut.push(
        toLeftOut(`line ${line}`, finding("AMOUNT_MISSING", "has no amount")),
      );
      return [];
    }
    const wrong = Object.entries({
      ...(unitFault && { unit: unitFault }),
      ...(Math.abs(amount ?? 0) > MAX_AMOUNT && {
        amount: finding("AMOUNT_TOO_LARGE", "is more than an invoice can have"),
      }),
      ...(amount === undefined && { direction: UNKNOWN_SIDE }),
      ...faults,
    });
    for (const [column, fault] of wrong)
      sheet.faults.push({ path: `line ${line}, column ${column}`, ...fault });
    return unit && wrong.length === 0
      ? [{ line, unit, name: values.name, amount: amount ?? null }]
      : [];
  });
  checkSigns(opened, rows);
  return { ...sheet, rows };
}

/** Beside debit and credit, a balance is their difference, either way round. @returns what it is above 0 */
function provePositive(sheet: Sheet<Cells>): "debt" | "credit" {
  const fits = (sign: number): boolean =>
    sheet.rows.every(
      ({ values: { amount, debt = 0, credit = 0 }, faults }) =>
        faults || amount === undefined || sign * amount === debt - Math.abs(credit),
    );
  if (fits(1)) return "debt";
  if (fits(-1)) return "credit";
  return refuseAmounts(sheet.table, SEVERAL_AMOUNTS);
}

/** An amount above 0 is a debt. @param positive what that is in a file that does not prove it @throws as `openSheet` */
export async function readBalances(
  sent: Sent<typeof BALANCES>,
  house: House,
  positive: "debt" | "credit",
): Promise<Sheet<AmountRow>> {
  const opened = await openSheet(sent, house, {
    columns: BALANCES,
    required: ["unit"],
    money: { names: ["amount", "debt", "credit"] },
    maxRows: MAX_SHEET_ROWS,
  });
  const sheet = withSignWords(opened, sent, house);
  const read = sheet.table?.columns.map(({ readAs }) => readAs) ?? ["amount"];
  if (!["amount", "debt", "credit"].some((name) => read.includes(name)))
    refuseAmounts(sheet.table, finding("COLUMN_MISSING", "is missing"));
  if (read.includes("amount") && read.includes("debt") !== read.includes("credit"))
    refuseAmounts(sheet.table, SEVERAL_AMOUNTS);
  const hasBothSides = read.includes("debt") && read.includes("credit");
  const hasDirection = read.includes("direction");
  // Beside a column of debts, credit may have a minus or not. A single column needs it for debts.
  const size = read.includes("debt") ? Math.abs : (credit: number): number => credit;
  const hasSides = read.includes("debt") && !hasDirection;
  const sign = { debt: 1, credit: -1 }[hasSides ? provePositive(sheet) : positive];
  function sumSides({ debt, credit, direction }: Cells["values"]): number | null {
    if (debt === undefined && credit === undefined) return null;
    const net = (debt ?? 0) - size(credit ?? 0);
    const side = hasBothSides ? 0 : parseSide(direction, debt === undefined ? -1 : 1);
    return Math.abs(net) * side || net;
  }
  const warnings = warnOfSigns(sheet);
  return findUnits({ ...sheet, warnings }, house, (values) => {
    const { amount, direction } = values;
    if (amount === undefined) return sumSides(values);
    if (amount === 0 || !hasDirection) return sign * amount;
    return Math.abs(amount) * parseSide(direction, sign) || undefined;
  });
}

/** @throws as `openSheet` */
export async function readAmounts(
  sent: Sent<typeof AMOUNTS>,
  house: House,
): Promise<Sheet<AmountRow>> {
  const opened = await openSheet(sent, house, {
    columns: AMOUNTS,
    required: ["unit", "amount"],
    money: { names: ["amount"] },
    maxRows: MAX_SHEET_ROWS,
  });
  const sheet = findUnits(opened, house, ({ amount, direction }) =>
    amount === undefined ? null : applySign(amount, direction),
  );
  const rows = new Map<Unit, AmountRow>();
  for (const row of sheet.rows) {
    const { line, unit, amount } = row;
    const path = `line ${line}, column amount`;
    // A list of owners has a second row for a joint owner, with the same amount or none.
    const earlier = rows.get(unit)?.amount ?? null;
    if ((amount ?? 0) < 0)
      sheet.faults.push({ path, ...finding("AMOUNT_NEGATIVE", "must not be below 0") });
    else if (earlier === null) rows.set(unit, row);
    else if ((amount ?? earlier) !== earlier)
      sheet.faults.push({
        path,
        ...finding("VALUE_CONFLICT", "differs from an earlier row"),
      });
  }
  return { ...sheet, rows: [...rows.values()] };
}
