/** Builds the ledger entries for bank transfers. A positive amount is incoming money. The functions are pure. */

import {
  type Account,
  bank,
  outgoing,
  unallocated,
} from "../../books/ledger/accounts.ts";
import { formatDecisionCause } from "../../books/ledger/cause.ts";
import { credit, debit, type Entry } from "../../books/ledger/postings.ts";
import type { TransferDoc } from "../../documents/bank-files/model.ts";

/**
 * Builds the ledger entry that posts a new transfer to the building's bank account. The other side of the entry is the
 * account `outgoing` for money spent, and otherwise `unallocated` (money that belongs to no payer yet).
 */
export function buildNewTransferEntry(transfer: TransferDoc): Entry {
  const { _id, buildingId, currency, amount, status, day } = transfer;
  const isSpent = status === "outgoing";
  const contraAccount = (isSpent ? outgoing : unallocated)(buildingId);
  return {
    cause: `transfer.${amount > 0 ? "arrived" : "left"}/${_id}`,
    lines: [debit(bank(buildingId), amount), credit(contraAccount, amount)],
    subject: { type: "transfer", id: _id },
    currency,
    buildingId,
    movedOn: day,
  };
}

/** A movement of money that results from a decision about a bank transfer. */
export interface DecisionPosting {
  what:
    | "matched"
    | "repaid"
    | "confirmed"
    | "difference"
    | "spent"
    | "returned"
    | "fee"
    | "cash"
    | "released"
    | "withdrawn";
  /**
   * The ledger account that receives the money from `unallocated`, the account for money that belongs to no payer yet.
   * With a negative amount, the money moves in the opposite direction.
   */
  account: Account;
  amount: number;
  /**
   * An index that distinguishes the entries of one decision, such as the parts of a transfer that is divided between
   * payers.
   */
  part?: number;
  subject?: Entry["subject"] | undefined;
  /** The name of the payer account. The journal shows it if there is no invoice to take the payer's name from. */
  name?: string;
}

/**
 * Builds the ledger entry for a decision about a transfer. Its `cause` (the idempotency key) contains the transfer's
 * version, so that a decision can be undone and made again.
 */
export function buildDecisionEntry(
  transfer: TransferDoc,
  posting: DecisionPosting,
): Entry {
  const { _id, version, buildingId, currency, day } = transfer;
  const {
    what: kind,
    account,
    amount,
    part,
    subject = { type: "transfer", id: _id },
  } = posting;
  return {
    cause: formatDecisionCause({
      step: `transfer.${kind}`,
      id: _id,
      version,
      part: part ?? 0,
    }),
    lines: [debit(unallocated(buildingId), amount), credit(account, amount)],
    subject,
    currency,
    buildingId,
    ...(posting.name && !posting.subject && { caption: { name: posting.name } }),
    movedOn: day,
  };
}
