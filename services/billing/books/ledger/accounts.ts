/**
 * The names of the ledger's accounts. Only the functions in this file build them. Debits are positive, and credits are
 * negative.
 */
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

/** The account for what a payer owes. */
export const receivable = (payerId: string): Account => `receivable:${payerId}`;
/** The account for the money that a payment provider, such as Stripe, holds. */
export const providerClearing = (provider: string): Account =>
  `provider_clearing:${provider}`;
/** The account for movements at a payment provider that belong to none of our payments. */
export const providerOther = (provider: string): Account => `provider_other:${provider}`;
/** The account for money that a payment provider has paid out, but that is not on a bank statement yet. */
export const payoutsInTransit: Account = "payouts_in_transit";
export const bank = (buildingId: string): Account => `bank:${buildingId}`;
/** The account for the cash that a building's managers have received. */
export const cash = (buildingId: string): Account => `cash:${buildingId}`;
export const revenue = (buildingId: string): Account => `revenue:${buildingId}`;
/** The account for what is owed to a service provider, such as a tradesperson. */
export const payable = (providerId: string): Account => `payable:${providerId}`;
export const commission: Account = "commission";
/**
 * The account for the tax that a building has invoiced at one rate.
 * @param rate the tax rate in basis points, so 1900 is 19 %
 */
export const tax = (buildingId: string, rate: number): Account =>
  `tax:${buildingId}:${rate}`;
/** The account for refunds that were accepted, but not sent yet. */
export const refundsPending: Account = "refunds_pending";
/** The account for money that a payment provider holds back until a dispute is decided. */
export const disputeReserve: Account = "dispute_reserve";
/** The account for the fees that a payment provider has charged. */
export const fees = (provider: string): Account => `fees:${provider}`;
/** The contra account for opening balances, which were taken over from an earlier bookkeeping system. */
export const opening = (buildingId: string): Account => `opening:${buildingId}`;
/** The account for debts that will not be collected, including their tax. */
export const writtenOff = (buildingId: string): Account => `written_off:${buildingId}`;
/** The account for money on bank statements that is not assigned to a payer. */
export const unallocated = (buildingId: string): Account => `unallocated:${buildingId}`;
/**
 * The account for what the building has spent: the debits on its bank account other than returned payments, and the
 * cost of its own repairs.
 */
export const outgoing = (buildingId: string): Account => `outgoing:${buildingId}`;

/**
 * Returns the name under which an account appears in the trial balance. Per-person accounts are grouped, so
 * `receivable:123` becomes `receivable`.
 */
export const toAccountGroup = (account: Account): string =>
  account.replace(/^(receivable|payable):.*$/, "$1");
