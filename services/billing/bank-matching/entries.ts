/** The ledger entries of a statement's transfers. An amount above 0 is money that came. Pure. */

import type { TransferDoc } from "../bank-files/model.ts";
import { type Account, bank, outgoing, unallocated } from "../ledger/accounts.ts";
import { formatDecisionCause } from "../ledger/cause.ts";
import { credit, debit, type Entry } from "../ledger/postings.ts";

/** Moves the bank account by the amount on the statement. */
export function entryOfArrival(transfer: TransferDoc): Entry {
  const { _id, buildingId, currency, amount, status, day } = transfer;
  const isSpent = status === "outgoing";
  const other = (isSpent ? outgoing : unallocated)(buildingId);
  return {
    cause: `transfer.${amount > 0 ? "arrived" : "left"}/${_id}`,
    lines: [debit(bank(buildingId), amount), credit(other, amount)],
    subject: { type: "transfer", id: _id },
    currency,
    buildingId,
    movedOn: day,
  };
}

export interface Decided {
  what:
    | "matched"
    | "repaid"
    | "confirmed"
    | "spent"
    | "returned"
    | "fee"
    | "cash"
    | "released"
    | "withdrawn";
  /** Where the money goes from `unallocated`; it comes back from there if the amount has the other sign. */
  account: Account;
  amount: number;
  /** Tells apart the parts of one decision. */
  part?: number;
  subject?: Entry["subject"] | undefined;
  /** Of the payer's account. It counts if there is no invoice to name them. */
  name?: string;
}

/** The transfer's version distinguishes repeated decisions. */
export function entryOfDecision(transfer: TransferDoc, decided: Decided): Entry {
  const { _id, version, buildingId, currency, day } = transfer;
  const {
    what,
    account,
    amount,
    part,
    subject = { type: "transfer", id: _id },
  } = decided;
  return {
    cause: formatDecisionCause({
      step: `transfer.${what}`,
      id: _id,
      version,
      part: part ?? 0,
    }),
    lines: [debit(unallocated(buildingId), amount), credit(account, amount)],
    subject,
    currency,
    buildingId,
    ...(decided.name && !decided.subject && { caption: { name: decided.name } }),
    movedOn: day,
  };
}
