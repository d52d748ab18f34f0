/** What an account holds beside invoices: receipts and other credit, debts that are no invoice, and allocations. Pure. */

import type { Static } from "typebox";
import { type Actor, isManagerOf } from "#shared/actor";
import type { ResourceDoc } from "#shared/fields";
import { viewOf } from "#shared/view";
import { type Account, bank, cash, opening, writtenOff } from "../ledger/accounts.ts";
import { credit, debit, type Entry } from "../ledger/postings.ts";
import { type AccountDoc, receivableOf } from "./account.ts";
import { AllocationSchema, ItemSchema } from "./schemas.ts";

type Stored<View> = ResourceDoc & Omit<View, "id" | keyof ResourceDoc>;

/** The item of a card payment, or of a receipt on an invoice, has the id of that. */
export interface ItemDoc extends Stored<Static<typeof ItemSchema>> {
  /** The payer's bank account, from a statement. */
  iban: string | null;
  /** Whether the account has learnt the IBAN from it, knew it already, or the match was not sure. Absent: `first`. */
  ibanProof?: "first" | "further" | "none";
  /** The day on which the bank has taken it back. */
  returnedOn?: string;
  /** The receipt or repayment that it offsets, because that is in the opening balance. */
  offsets?: string;
  /** The part of a write-off's `takenBack` for which money has turned up. */
  recovered?: number;
  /** The parts of a write-off's `takenBack` that wait for the replacements of corrected fees, by `toFeeKey`. */
  suspended?: Record<string, number>;
  /** Of a debt: the number of planned reminders, and when the last reminder was sent. */
  reminders?: number;
  remindedAt?: Date;
  /** It came with this transfer, whose statement was withdrawn. */
  withdrawn?: { transferId: string; statementId: string };
}
export type AllocationDoc = Stored<Static<typeof AllocationSchema>>;

export type NewItem = Pick<
  ItemDoc,
  "_id" | "buildingId" | "accountId" | "day" | "currency" | "amount"
> &
  Partial<Omit<ItemDoc, "takenBack" | "open">>;

/** A receipt, unless `kind` and `side` say otherwise. */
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

/** What was not taken back. */
export const netOf = ({ amount, takenBack }: ItemDoc): number => amount - takenBack;

/** The amount as a bank statement shows it: above 0 if money came. */
export const signed = (item: ItemDoc): number =>
  item.side === "credit" ? item.amount : -item.amount;

function chooseContraAccount({ kind, way, buildingId }: ItemDoc): Account {
  if (kind === "opening") return opening(buildingId);
  if (kind === "write_off") return writtenOff(buildingId);
  return (way === "cash" ? cash : bank)(buildingId);
}

/** The ledger entry of an item that a manager has recorded, or of its reversal. */
export function entryOfManual(
  item: ItemDoc,
  account: AccountDoc,
  step: "booked" | "reversed",
  subject: Entry["subject"] = { type: "account", id: account._id },
): Entry {
  const { _id, kind, buildingId, currency, day } = item;
  const amount = step === "booked" ? signed(item) : -signed(item);
  return {
    cause: `${kind}.${step}/${_id}`,
    lines: [
      debit(chooseContraAccount(item), amount),
      credit(receivableOf(account), amount),
    ],
    subject,
    currency,
    buildingId,
    ...(subject.type === "account" && { caption: { name: account.name } }),
    movedOn: day,
    ...(step === "reversed" && { undoes: `${kind}.booked/${_id}` }),
  };
}

/** A note is for the building's managers, and not for the payer. */
export const hideNote = <D extends Pick<ItemDoc, "buildingId" | "note">>(
  doc: D,
  actor: Actor,
): D => (isManagerOf(actor, doc.buildingId) ? doc : { ...doc, note: null });

export const viewItem = viewOf(ItemSchema);
export const viewAllocation = viewOf(AllocationSchema);
