/** Ledger account names, built only by these functions. Debits are positive, credits negative. Pure. */
export type Account =
  | `receivable:${string}`
  | `provider_clearing:${string}`
  | `provider_other:${string}`
  | "payouts_in_transit"
  | `bank:${string}`
  | `cash:${string}`
  | `revenue:${string}`
  | `payable:${string}`
  | "commission"
  | `tax:${string}:${number}`
  | "refunds_pending"
  | "dispute_reserve"
  | `fees:${string}`
  | `written_off:${string}`
  | `opening:${string}`
  | `unallocated:${string}`
  | `outgoing:${string}`;

export interface Line {
  account: Account;
  amount: number;
}

/** What a person owes. */
export const receivable = (payerId: string): Account => `receivable:${payerId}`;
/** Funds held by a payment provider. */
export const providerClearing = (provider: string): Account =>
  `provider_clearing:${provider}`;
/** What has moved at a payment provider and belongs to none of our payments. */
export const providerOther = (provider: string): Account => `provider_other:${provider}`;
/** Paid out by a payment provider, and not on a bank statement yet. */
export const payoutsInTransit: Account = "payouts_in_transit";
export const bank = (buildingId: string): Account => `bank:${buildingId}`;
/** Cash received by managers. */
export const cash = (buildingId: string): Account => `cash:${buildingId}`;
export const revenue = (buildingId: string): Account => `revenue:${buildingId}`;
/** What is owed to a service provider. */
export const payable = (providerId: string): Account => `payable:${providerId}`;
export const commission: Account = "commission";
/** @param rate basis points */
export const tax = (buildingId: string, rate: number): Account =>
  `tax:${buildingId}:${rate}`;
/** Refunds that were accepted but not yet sent. */
export const refundsPending: Account = "refunds_pending";
/** Held back by a payment provider until a dispute is decided. */
export const disputeReserve: Account = "dispute_reserve";
/** Fees charged by a payment provider. */
export const fees = (provider: string): Account => `fees:${provider}`;
/** The other side of payers' balances from an earlier system. */
export const opening = (buildingId: string): Account => `opening:${buildingId}`;
/** Debts that will not be collected, with their tax. */
export const writtenOff = (buildingId: string): Account => `written_off:${buildingId}`;
/** Entries of bank statements that belong to no payer yet. */
export const unallocated = (buildingId: string): Account => `unallocated:${buildingId}`;
/** What the building has spent: debits of its bank account that are no returns, and its own repairs. */
export const outgoing = (buildingId: string): Account => `outgoing:${buildingId}`;

/** Groups per-person accounts into one line of the trial balance. */
export const groupOf = (account: Account): string =>
  account.replace(/^(receivable|payable):.*$/, "$1");
