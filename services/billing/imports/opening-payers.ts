/** Decides whose opening balance each row is. Pure. */
import { type Finding, finding, toLeftOut } from "#shared/tables/findings";
import type { Holder } from "../house-fees/holders.ts";
import { within } from "../house-fees/holders.ts";
import { listNames, toAccountKeys } from "../house-fees/identity.ts";
import { type Billing, toBuyer } from "../house-fees/run.ts";
import type { Payer } from "../payers/account.ts";
import { isSameName } from "../payers/name-words.ts";
import type { AmountRow } from "./read-amounts.ts";
import type { Sheet } from "./unit-sheet.ts";

export interface PayerRow {
  line: number;
  unitName: string;
  payer: Payer;
  amount: number;
}

/** A name keeps a seller's debt from the buyer. That of a joint owner stands for the one who is charged. */
function findHolder(
  { unit, name }: AmountRow,
  day: string,
  { names }: Billing,
): Holder | undefined {
  const onDay = (holders: readonly Holder[] = []): Holder[] =>
    within(holders, { from: day, to: day }).map(({ holder }) => holder);
  const [current] = onDay(unit.holders);
  if (name === undefined) return current;
  const isNamed = (holder: Holder): boolean =>
    [...listNames(holder), names.get(holder.payerId ?? "")].some(
      (one) => one && isSameName(one, name),
    );
  const [only, other] = unit.holders.filter(isNamed);
  if (other) return undefined;
  return only ?? (onDay(unit.joint).some(isNamed) ? current : undefined);
}

export function findPayers(
  sheet: Sheet<AmountRow>,
  day: string,
  known: Billing,
): Sheet<PayerRow> {
  const [faults, leftOut] = [[...sheet.faults], [...sheet.leftOut]];
  const rows = new Map<Holder, PayerRow>();
  for (const row of sheet.rows) {
    const { line, unit, amount } = row;
    const holder = findHolder(row, day, known);
    const refuse = (column: string, fault: Finding): number =>
      faults.push({ path: `line ${line}, column ${column}`, ...fault });
    if (amount === null || (amount === 0 && !holder))
      leftOut.push(toLeftOut(`line ${line}`, finding("AMOUNT_MISSING", "has no amount")));
    else if (!holder && row.name)
      refuse(
        "name",
        finding(
          "PAYER_AMBIGUOUS",
          "does not name one payer of this unit; correct it, or add the person to the building's list",
        ),
      );
    else if (!holder)
      refuse("unit", finding("PAYER_UNKNOWN", "has no known payer on that day"));
    else if (rows.has(holder))
      refuse(
        "unit",
        finding("BALANCE_REPEATED", "has a balance of the same payer in an earlier row"),
      );
    else {
      const { payerId } = holder;
      const { name, address } = toBuyer(known, holder, unit.name);
      const payer = {
        payerId,
        ledger: payerId ?? holder.formerPayerId ?? null,
        ...toAccountKeys(holder),
        name,
        address,
        email: null,
        unitId: unit.unitId,
      };
      rows.set(holder, { line, unitName: unit.name, payer, amount });
    }
  }
  return { ...sheet, rows: [...rows.values()], faults, leftOut };
}
