/** Invoices and credit notes: types and decisions. Pure. */

import type { Static } from "typebox";
import { type Actor, isManagerOf } from "#shared/actor";
import type { ResourceDoc } from "#shared/fields";
import { revise } from "#shared/revise";
import type { StateOf } from "#shared/states";
import { endOfDayAfter } from "../basics/days.ts";
import { MAX_AMOUNT } from "../basics/money.ts";
import type { Subject } from "../card-payments/model.ts";
import {
  AmountTooLargeError,
  CreditAboveRestError,
  EmptyInvoiceError,
  NotDraftError,
  NothingToPayError,
  NotIssuedError,
  TaxCategoryError,
} from "./errors.ts";
import { type Kind, referenceOfNumber } from "./number.ts";
import type { LanguageSchema } from "./schemas.ts";
import type { invoiceStates } from "./states.ts";
import { type Amounts, type Priced, priced, type TaxSum } from "./tax.ts";

export type InvoiceStatus = StateOf<typeof invoiceStates>;
export type Language = Static<typeof LanguageSchema>;

export interface Line extends Priced {
  text: string;
}
export type PricedLine = Line & Amounts;

/** A snapshot: a later change of name or address doesn't alter an issued invoice. */
export interface Party {
  name: string;
  address: string;
  /** ISO 3166-1 alpha-2. null if unknown, in which case there is no electronic invoice. */
  country: string | null;
  taxId: string | null;
}
export interface Seller extends Party {
  iban: string | null;
}

export interface StoredFile {
  /** The GridFS file id. */
  id: string;
  bytes: number;
  /** Hex. */
  sha256: string;
}

export interface Period {
  /** Inclusive dates, such as 2026-01-31. */
  from: string;
  to: string;
}

/** The service provider on whose behalf the building issued an invoice. */
export interface SoldBy {
  providerId: string;
  /** null: the provider has deleted their account. */
  userId: string | null;
}

export interface InvoiceDoc extends ResourceDoc {
  kind: Kind;
  status: InvoiceStatus;
  /** null for a draft. */
  number: string | null;
  buildingId: string;
  /** null: the payer has no account, or has deleted it. */
  payerId: string | null;
  /** The payer's ledger account. It is kept after the user is deleted, but no longer identifies anyone. */
  account: string;
  /** The payer account. It is found at issue, unless the draft names it. A provider's sale has none. */
  accountId?: string;
  /** The record of an owner or tenant without a login, by which their account is found. */
  recordId?: string;
  /** Of a corrected fee: what was credited of the invoice that it replaces, and is left out of its total. */
  rebate?: number;
  /** Of a fee that a correction has replaced: what its credit notes had granted, which its payer keeps. */
  granted?: number;
  /** Beside `granted`: what was credited for days that the payer does not owe, and what the fee's days cost then. */
  mistake?: { amount: number; price: number };
  /** Beside `granted`: its credit notes that nobody has been asked about. A later correction that removes days asks. */
  undecidedNoteIds?: string[];
  /** A manager has named the discounts that make up `granted`, so the amount is not a guess. */
  isDiscountConfirmed?: true;
  /** The sum of its allocations. It differs from `paid` only after a node of an earlier release has changed that. */
  allocated?: number;
  /** What the payer owed before this invoice was issued, in minor units; below 0 for credit. */
  previousBalance?: number;
  subject: Subject;
  /** The idempotency key, which names what caused the invoice (unique index). Absent on manual invoices. */
  source?: string;
  /** The charge run that created it, and the unit charged. */
  runId?: string;
  unitId?: string;
  /** Absent if the building is the seller. */
  soldBy?: SoldBy;
  /** Refunds made before it was issued, which are already deducted from its total. */
  refundIds?: string[];
  currency: string;
  language: Language;
  seller: Seller;
  buyer: Party;
  lines: PricedLine[];
  taxes: TaxSum[];
  net: number;
  tax: number;
  total: number;
  /** The amounts paid and credited so far, in minor units. */
  paid: number;
  credited: number;
  /** The part of `paid` that was written off. */
  writtenOff?: number;
  period: Period | null;
  /** The creditor reference for bank transfers (ISO 11649). */
  reference: string | null;
  issuedAt: Date | null;
  /** The payment term in days from issue; null if it was already paid when issued. */
  paymentDays: number | null;
  /** The end of the due day. Earlier releases stored a time during that day. */
  dueAt: Date | null;
  /** The invoice that a credit note corrects. */
  corrects: { id: string; number: string } | null;
  /** A credit note for what should never have been charged. It is booked on the day of its invoice. */
  isMistake?: true;
  note: string | null;
  files: { pdf: StoredFile; xml: StoredFile | null } | null;
  /** The number of reminders sent. */
  reminders: number;
  /** When the last one was sent. Earlier releases did not store it. */
  remindedAt?: Date;
  /** Of a reminder's fee: the invoices that it is charged for. In earlier releases only `source` names one. */
  feeOf?: { invoiceIds: string[]; remindedAt: Date };
  /** A reminder's fee that was credited because the money had come. */
  isDisproved?: true;
  /** The ledger's cause of the document that it replaces or takes back. It is booked on that one's day. */
  bookedLike?: string;
  /** When the invoice that it replaces after a move was issued. Its debt is as old as that. */
  owedSince?: Date;
  /** When a payment that had settled it was last taken back. */
  reopenedAt?: Date;
  /** When a card payment was last started. Writing it forces a write conflict with any concurrent settlement. */
  cardAt?: Date;
}

export type Content = Pick<
  InvoiceDoc,
  | "buildingId"
  | "payerId"
  | "account"
  | "currency"
  | "language"
  | "seller"
  | "buyer"
  | "paymentDays"
> &
  Partial<
    Pick<
      InvoiceDoc,
      | "accountId"
      | "recordId"
      | "rebate"
      | "subject"
      | "source"
      | "runId"
      | "unitId"
      | "soldBy"
      | "refundIds"
      | "feeOf"
      | "bookedLike"
      | "period"
      | "note"
    >
  > & { lines: readonly Line[]; dueAt?: Date };

/** Categories under which no tax is due. */
const UNTAXED = new Set(["Z", "E", "AE", "O"]);

/** @throws TaxCategoryError if a category doesn't fit the rate, the buyer or the other lines */
function checkTax(lines: readonly Line[], buyer: Party): void {
  lines.forEach(({ taxCategory, taxRate }, index) => {
    if (UNTAXED.has(taxCategory) !== (taxRate === 0))
      throw new TaxCategoryError(index, "rate");
    if (taxCategory === "AE" && buyer.taxId === null)
      throw new TaxCategoryError(index, "buyer");
    if (taxCategory === "O" && lines.some((line) => line.taxCategory !== "O"))
      throw new TaxCategoryError(index, "mix");
  });
}

/** A VAT id begins with its country, unlike a national tax number. */
export const isVatId = (taxId: string | null): boolean => /^[A-Z]{2}/.test(taxId ?? "");

/**
 * Rule BR-AE-02 of EN 16931. It is no part of `checkTax`, so that an invoice that breaks it can still be credited.
 * @throws TaxCategoryError
 */
export function checkReverseCharge({ lines, buyer }: InvoiceDoc): void {
  const index = lines.findIndex(({ taxCategory }) => taxCategory === "AE");
  if (index >= 0 && !isVatId(buyer.taxId)) throw new TaxCategoryError(index, "vat");
}

function amountsOf(lines: readonly Line[]) {
  const result = priced(lines);
  const sum = (of: (one: TaxSum) => number): number =>
    result.taxes.reduce((all, one) => all + of(one), 0);
  const total = sum(({ gross }) => gross);
  if (total < 1) throw new EmptyInvoiceError();
  if (total > MAX_AMOUNT) throw new AmountTooLargeError(total, MAX_AMOUNT);
  return { ...result, net: sum(({ net }) => net), tax: sum(({ tax }) => tax), total };
}

/** @throws TaxCategoryError, EmptyInvoiceError, AmountTooLargeError */
export function newDraft(id: string, content: Content, now: Date): InvoiceDoc {
  const {
    lines,
    subject = { type: "invoice", id },
    period = null,
    note = null,
    dueAt = null,
    ...rest
  } = content;
  checkTax(lines, content.buyer);
  return {
    _id: id,
    kind: "invoice",
    status: "draft",
    number: null,
    ...rest,
    subject,
    ...amountsOf(lines),
    paid: 0,
    credited: 0,
    period,
    reference: null,
    issuedAt: null,
    dueAt,
    corrects: null,
    note,
    files: null,
    reminders: 0,
    version: 1,
    createdAt: now,
    updatedAt: now,
  };
}

/** @throws NotDraftError, TaxCategoryError */
export function issue(
  draft: InvoiceDoc,
  number: string,
  now: Date,
  timeZone: string,
): InvoiceDoc {
  if (draft.status !== "draft") throw new NotDraftError(draft.status, draft.number);
  const { kind, paymentDays, soldBy } = draft;
  if (kind === "invoice") checkReverseCharge(draft);
  const owed = kind === "invoice" && paymentDays !== null;
  const latest = owed ? endOfDayAfter(now, paymentDays, timeZone) : null;
  // An invoice can't fall due before it is issued.
  const dueAt = draft.dueAt && latest && draft.dueAt > now ? draft.dueAt : latest;
  const reference = kind === "invoice" && !soldBy ? referenceOfNumber(number) : null;
  return {
    ...changed(draft, now),
    number,
    reference,
    issuedAt: now,
    dueAt,
    status: "issued",
  };
}

const changed = (invoice: InvoiceDoc, now: Date): InvoiceDoc => revise(invoice, now);

/** null for a draft. */
export const findOwedSince = ({ owedSince, issuedAt }: InvoiceDoc): Date | null =>
  owedSince ?? issuedAt;

/** The payment from which it was made, as for a booking. */
export const paymentIdOf = ({ source }: InvoiceDoc): string | undefined =>
  source?.startsWith("payment/") ? source.split("/")[1] : undefined;

/** The outstanding amount; negative if overpaid. */
export const restOf = ({
  total,
  paid,
  credited,
}: Pick<InvoiceDoc, "total" | "paid" | "credited">): number => total - credited - paid;

/** The amount to charge. @throws NotIssuedError, NothingToPayError */
export function payableOf(invoice: InvoiceDoc): number {
  if (invoice.status === "draft" || invoice.kind === "credit_note")
    throw new NotIssuedError();
  const rest = restOf(invoice);
  if (rest <= 0) throw new NothingToPayError();
  return rest;
}

/** Derives an issued invoice's status from its amounts and due date. */
export function statusOf(invoice: InvoiceDoc, now: Date): InvoiceStatus {
  if (
    invoice.status === "draft" ||
    invoice.status === "void" ||
    invoice.kind === "credit_note"
  )
    return invoice.status;
  if (invoice.credited >= invoice.total) return "void";
  if (restOf(invoice) <= 0) return "paid";
  if (invoice.dueAt && invoice.dueAt <= now) return "overdue";
  return invoice.paid > 0 ? "partly_paid" : "issued";
}

const settled = (invoice: InvoiceDoc, now: Date): InvoiceDoc => ({
  ...invoice,
  status: statusOf(invoice, now),
  ...(invoice.status === "paid" && restOf(invoice) > 0 && { reopenedAt: now }),
});

/** Updates the status when only time has passed. */
export const aged = (invoice: InvoiceDoc, now: Date): InvoiceDoc => {
  const status = statusOf(invoice, now);
  return status === invoice.status ? invoice : { ...changed(invoice, now), status };
};

/** Applies a payment. @param amount negative for a refund or reversal */
export const receive = (invoice: InvoiceDoc, amount: number, now: Date): InvoiceDoc =>
  settled({ ...changed(invoice, now), paid: invoice.paid + amount }, now);

/** @throws NotIssuedError, CreditAboveRestError */
export function credit(invoice: InvoiceDoc, amount: number, now: Date): InvoiceDoc {
  if (invoice.status === "draft" || invoice.kind === "credit_note")
    throw new NotIssuedError();
  const left = invoice.total - invoice.credited;
  if (amount > left) {
    const { currency } = invoice;
    throw new CreditAboveRestError({ amount, currency }, { amount: left, currency });
  }
  return settled({ ...changed(invoice, now), credited: invoice.credited + amount }, now);
}

/** Voids a draft, which never had a number. @throws NotDraftError */
export function discard(draft: InvoiceDoc, now: Date): InvoiceDoc {
  if (draft.status !== "draft") throw new NotDraftError(draft.status, draft.number);
  return { ...changed(draft, now), status: "void" };
}

/**
 * Payers see their own issued invoices, providers those issued in their name, and managers those of their buildings.
 * The staff role gives no access to financial data.
 */
export const canSee = (
  actor: Actor,
  { payerId, soldBy, buildingId, number }: InvoiceDoc,
): boolean =>
  (number !== null && [payerId, soldBy?.userId].includes(actor.userId)) ||
  isManagerOf(actor, buildingId);
