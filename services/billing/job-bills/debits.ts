/** Has a bank debit compared with the open bills. Pure. */
import { type Line, outgoing } from "../ledger/accounts.ts";

export const PAIR = "pair-bills";

/** Outgoing money that is not the cost of a bill. */
export const isBankDebit = (buildingId: string, lines: readonly Line[]): boolean =>
  lines.some(({ account, amount }) => account === outgoing(buildingId) && amount > 0) &&
  !lines.some(({ account }) => account.startsWith("payable:"));

/** @param key names what has changed */
export const pairJob = (buildingId: string, key: string) => ({
  kind: PAIR,
  key,
  data: { buildingId },
});

/** Of a payment in more parts than this, only the whole is recognised. */
const MAX_PARTS = 12;

/** Whether some of the debits make up the amount. */
export function addsUpTo(debits: readonly { amount: number }[], amount: number): boolean {
  const sums = new Set([0]);
  for (const [at, debit] of debits.entries())
    for (const sum of at < MAX_PARTS ? [...sums] : [0]) sums.add(sum + debit.amount);
  return sums.has(amount);
}
