/** Decides which payer each row in a spreadsheet of opening balances belongs to. The functions are pure. */
import { createFinding, type Finding, toLeftOut } from "#shared/tables/findings";
import type { Payer } from "../../books/payers/account.ts";
import { isSameName } from "../../books/payers/name-words.ts";
import type { Holder } from "../../sources/house-fees/holders.ts";
import { listHolderDays } from "../../sources/house-fees/holders.ts";
import { listNames, toAccountKeys } from "../../sources/house-fees/identity.ts";
import { type BillingContext, toBuyer } from "../../sources/house-fees/run.ts";
import type { AmountRow } from "./read-amounts.ts";
import type { Sheet } from "./unit-sheet.ts";

export interface PayerRow {
  line: number;
  unitName: string;
  payer: Payer;
  amount: number;
}

/**
 * Returns the holder (the owner or tenant who pays for the unit) to whom a row's balance belongs. If the row has no
 * name, that is the holder on `day`. If it names a former holder, the balance goes to that person, so that a seller's
 * debt doesn't pass to the buyer. If it names a co-owner, the balance goes to the current holder.
 */
function findHolder(
  { unit, name }: AmountRow,
  day: string,
  { names }: BillingContext,
): Holder | undefined {
  const listHoldersOnDay = (holders: readonly Holder[] = []): Holder[] =>
    listHolderDays(holders, { from: day, to: day }).map(({ holder }) => holder);
  const [currentHolder] = listHoldersOnDay(unit.holders);
  if (name === undefined) return currentHolder;
  const isNamed = (holder: Holder): boolean =>
    [...listNames(holder), names.get(holder.payerId ?? "")].some(
      (holderName) => holderName && isSameName(holderName, name),
    );
  const [namedHolder, secondHolder] = unit.holders.filter(isNamed);
  if (secondHolder) return undefined;
  return (
    namedHolder ??
    (listHoldersOnDay(unit.joint).some(isNamed) ? currentHolder : undefined)
  );
}

export function assignPayers(
  sheet: Sheet<AmountRow>,
  day: string,
  billing: BillingContext,
): Sheet<PayerRow> {
  const [faults, leftOut] = [[...sheet.faults], [...sheet.leftOut]];
  const rows = new Map<Holder, PayerRow>();
  for (const row of sheet.rows) {
    const { line, unit, amount } = row;
    const holder = findHolder(row, day, billing);
    const reject = (column: string, fault: Finding): number =>
      faults.push({ path: `line ${line}, column ${column}`, ...fault });
    if (amount === null || (amount === 0 && !holder))
      leftOut.push(
        toLeftOut(`line ${line}`, createFinding("AMOUNT_MISSING", "has no amount")),
      );
    else if (!holder && row.name)
      reject(
        "name",
        createFinding(
          "PAYER_AMBIGUOUS",
          "does not name one payer of this unit; correct it, or add the person to the building's list",
        ),
      );
    else if (!holder)
      reject("unit", createFinding("PAYER_UNKNOWN", "has no known payer on that day"));
    else if (rows.has(holder))
      reject(
        "unit",
        createFinding(
          "BALANCE_REPEATED",
          "has a balance of the same payer in an earlier row",
        ),
      );
    else {
      const { payerId } = holder;
      const { name, address } = toBuyer(billing, holder, unit.name);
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
