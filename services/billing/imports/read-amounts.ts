/** Reads spreadsheets of opening balances and of units' own amounts. Runs in a worker thread. */

import { InvalidInputError } from "#backbone/basics";
import type { Columns } from "#shared/tables/columns";
import { type Finding, finding, toLeftOut } from "#shared/tables/findings";
import { hasSecondValue } from "#shared/tables/read-table";
import { MAX_AMOUNT } from "../basics/money.ts";
import { MAX_SHEET_ROWS } from "./schemas.ts";
import {
  createUnitFinder,
  type House,
  openSheet,
  type Sent,
  type Sheet,
  UNIT_COLUMN,
  UNKNOWN_UNIT,
  type Unit,
} from "./unit-sheet.ts";

const DEBT = /^(?:s|d|dr|soll|debit|debt|arrears|rückstand|forderung|nachzahlung|борг)$/i;
const CREDIT = /^(?:h|c|cr|haben|credit|guthaben|переплата)$/i;
const isDirection = (text: string): boolean => DEBT.test(text) || CREDIT.test(text);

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
    type: "text",
    headings: "S/H, Soll/Haben, D/C, Dr/Cr, debit/credit",
    vague: "type, status, Art, Typ, тип",
    fits: isDirection,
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

function refuseAmounts({ table }: Sheet<Cells>, fault: Finding): never {
  throw new InvalidInputError(
    `The column of amounts ${fault.message}. Name it like this: columns=amount:C,ignore:D.`,
    {
      errors: [{ path: `line ${table?.headerLine}, column amount`, ...fault }],
      table,
    },
  );
}

function findUnits(
  sheet: Sheet<Cells>,
  { units }: House,
  toAmount: (values: Cells["values"]) => number | null,
): Sheet<AmountRow> {
  if (["amount", "debt", "credit"].some((name) => hasSecondValue(sheet.leftOut, name)))
    refuseAmounts(sheet, finding("COLUMN_AMBIGUOUS", "may be one of several"));
  const findUnit = createUnitFinder(units);
  const rows = sheet.rows.flatMap(({ line, values, faults }) => {
    const [unit, amount] = [findUnit(values.unit), toAmount(values)];
    if (!unit && amount === null && !faults) {
      sheet.leftOut.push(
        toLeftOut(`line ${line}`, finding("AMOUNT_MISSING", "has no amount")),
      );
      return [];
    }
    const wrong = Object.entries({
      ...(!unit && { unit: UNKNOWN_UNIT }),
      ...(Math.abs(amount ?? 0) > MAX_AMOUNT && {
        amount: finding("AMOUNT_TOO_LARGE", "is more than an invoice can have"),
      }),
      ...faults,
    });
    for (const [column, fault] of wrong)
      sheet.faults.push({ path: `line ${line}, column ${column}`, ...fault });
    return unit && wrong.length === 0 ? [{ line, unit, name: values.name, amount }] : [];
  });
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
  return refuseAmounts(sheet, finding("COLUMN_AMBIGUOUS", "may be one of several"));
}

/** An amount above 0 is a debt. @param positive what that is in a file that does not prove it @throws as `openSheet` */
export async function readBalances(
  sent: Sent<typeof BALANCES>,
  house: House,
  positive: "debt" | "credit",
): Promise<Sheet<AmountRow>> {
  const sheet = await openSheet(sent, house, {
    columns: BALANCES,
    required: ["unit"],
    money: { names: ["amount", "debt", "credit"] },
    maxRows: MAX_SHEET_ROWS,
  });
  const read = sheet.table?.columns.map(({ readAs }) => readAs) ?? ["amount"];
  if (!["amount", "debt", "credit"].some((name) => read.includes(name)))
    refuseAmounts(sheet, finding("COLUMN_MISSING", "is missing"));
  if (read.includes("amount") && read.includes("debt") !== read.includes("credit"))
    refuseAmounts(sheet, finding("COLUMN_AMBIGUOUS", "may be one of several"));
  for (const row of sheet.rows)
    if (
      read.includes("direction") &&
      row.values.amount &&
      !isDirection(row.values.direction ?? "")
    )
      row.faults = {
        ...row.faults,
        direction: finding("BALANCE_SIDE_INVALID", "must be debt or credit"),
      };
  // Beside a column of debts, credit may have a minus or not. A single column needs it for debts.
  const size = read.includes("debt") ? Math.abs : (credit: number): number => credit;
  const hasSides = read.includes("debt") && !read.includes("direction");
  const sign = { debt: 1, credit: -1 }[hasSides ? provePositive(sheet) : positive];
  return findUnits(sheet, house, ({ amount, debt, credit, direction }) => {
    if (amount && direction) return Math.abs(amount) * (DEBT.test(direction) ? 1 : -1);
    if (amount !== undefined) return sign * amount;
    return debt === undefined && credit === undefined
      ? null
      : (debt ?? 0) - size(credit ?? 0);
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
  const sheet = findUnits(opened, house, ({ amount = null }) => amount);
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
