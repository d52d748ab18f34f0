/**
 * The items of a payer account, which are its lines other than invoices, such as receipts and opening balances. Also
 * defines allocations, which record which credit pays which debt. This file does not access the database.
 */

import type { Static } from "typebox";
import { type Actor, isManagerOf } from "#shared/actor";
import type { ResourceDoc } from "#shared/fields";
import { viewOf } from "#shared/view";
import { type Account, bank, cash, opening, writtenOff } from "../ledger/accounts.ts";
import { credit, debit, type Entry } from "../ledger/postings.ts";
import { type AccountDoc, getReceivableAccount } from "./account.ts";
import { AllocationSchema, ItemSchema } from "./schemas.ts";

type Stored<View> = ResourceDoc & Omit<View, "id" | keyof ResourceDoc>;

/**
 * A line on a payer account other than an invoice. An item for a card payment, or for a receipt on an invoice, has the
 * same id as that payment or receipt.
 */
export interface ItemDoc extends Stored<Static<typeof ItemSchema>> {
  /** The IBAN from which the payer has paid, according to the bank statement. */
  iban: string | null;
  /**
   * What this transfer says about the payer's IBAN: `first` if it added the IBAN to the account, `further` if it
   * confirmed a known IBAN, and `none` if the match was uncertain. The default is `first`.
   */
  ibanProof?: "first" | "further" | "none";
  /** The day on which the bank returned the payment. */
  returnedOn?: string;
  /**
   * The id of the receipt or repayment that this item cancels out, because the opening balance already includes that
   * money.
   */
  offsets?: string;
  /** For a write-off: the part of `takenBack` that was reversed because the payer has paid after all. */
  recovered?: number;
  /**
   * For a write-off: the amounts that were reversed because the written-off fee invoice was cancelled by a correction.
   * Each amount is later written off again on the invoices that replace that fee. The keys identify the fee, as
   * `{runId}/{unitId}`.
   */
  suspended?: Record<string, number>;
  /** For a debt: the number of scheduled reminders that were sent, and when the last reminder was sent. */
  reminders?: number;
  remindedAt?: Date;
  /** Set if the item came from a bank statement that was later withdrawn. It names the transfer and the statement. */
  withdrawn?: { transferId: string; statementId: string };
}
export type AllocationDoc = Stored<Static<typeof AllocationSchema>>;

export type NewItem = Pick<
  ItemDoc,
  "_id" | "buildingId" | "accountId" | "day" | "currency" | "amount"
> &
  Partial<Omit<ItemDoc, "takenBack" | "open">>;

/** Creates an item. It is a receipt, unless `kind` and `side` are given. */
export const newItem = (item: NewItem, now: Date): ItemDoc => ({
  kind: "receipt",
  side: "credit",
  way: null,
  isManual: false,
  note: null,
  paymentId: null,
  transferId: null,
  iban: null,
  ...item,
  takenBack: 0,
  open: item.amount,
  version: 1,
  createdAt: now,
  updatedAt: now,
});

/** Returns the item's amount without the part that was refunded, returned or reversed. */
export const getNetAmount = ({ amount, takenBack }: ItemDoc): number =>
  amount - takenBack;

/** Returns the amount with the sign that it has on a bank statement: positive if the building received money. */
export const toSignedAmount = (item: ItemDoc): number =>
  item.side === "credit" ? item.amount : -item.amount;

function chooseContraAccount({ kind, way: paymentMethod, buildingId }: ItemDoc): Account {
  if (kind === "opening") return opening(buildingId);
  if (kind === "write_off") return writtenOff(buildingId);
  return (paymentMethod === "cash" ? cash : bank)(buildingId);
}

/** Returns the ledger entry for an item that a manager has recorded, or for its reversal. */
export function buildManualEntry(
  item: ItemDoc,
  account: AccountDoc,
  step: "booked" | "reversed",
  subject: Entry["subject"] = { type: "account", id: account._id },
): Entry {
  const { _id, kind, buildingId, currency, day } = item;
  const amount = step === "booked" ? toSignedAmount(item) : -toSignedAmount(item);
  return {
    cause: `${kind}.${step}/${_id}`,
    lines: [
      debit(chooseContraAccount(item), amount),
      credit(getReceivableAccount(account), amount),
    ],
    subject,
    currency,
    buildingId,
    ...(subject.type === "account" && { caption: { name: account.name } }),
    movedOn: day,
    ...(step === "reversed" && { undoes: `${kind}.booked/${_id}` }),
  };
}

/** Removes the note unless the actor manages the building, because payers must not see managers' notes. */
export const hideNote = <D extends Pick<ItemDoc, "buildingId" | "note">>(
  doc: D,
  actor: Actor,
): D => (isManagerOf(actor, doc.buildingId) ? doc : { ...doc, note: null });

export const viewItem = viewOf(ItemSchema);
export const viewAllocation = viewOf(AllocationSchema);
