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
