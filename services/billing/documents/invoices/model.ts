/** The types of invoices and credit notes, and the pure functions that create and change them. */

import type { Static } from "typebox";
import { type Actor, isManagerOf } from "#shared/actor";
import type { ResourceDoc } from "#shared/fields";
import { revise } from "#shared/revise";
import type { StateOf } from "#shared/states";
import { endOfDayAfter } from "../basics/days.ts";
import { MAX_AMOUNT } from "../basics/money.ts";
import type { PaymentSubject } from "../card-payments/model.ts";
import {
  AmountTooLargeError,
  CreditAboveRestError,
  EmptyInvoiceError,
  NotDraftError,
  NothingToPayError,
  NotIssuedError,
  TaxCategoryError,
} from "./errors.ts";
import { type Kind, numberToReference } from "./number.ts";
import type { LanguageSchema } from "./schemas.ts";
import type { invoiceStates } from "./states.ts";
import { type Amounts, type LinePrice, priceLines, type TaxSum } from "./tax.ts";

export type InvoiceStatus = StateOf<typeof invoiceStates>;
export type Language = Static<typeof LanguageSchema>;

export interface Line extends LinePrice {
  text: string;
}
export type PricedLine = Line & Amounts;

/**
 * The seller or the buyer of an invoice. The data is a copy, so a later change of name or address doesn't alter an
 * issued invoice.
 */
export interface Party {
  name: string;
  address: string;
  /** The country code (ISO 3166-1 alpha-2). If it is null, no electronic invoice can be created. */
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
  /** The file's SHA-256 hash in hexadecimal. */
  sha256: string;
}

export interface Period {
  /** The first day, such as 2026-01-31. Both `from` and `to` belong to the period. */
  from: string;
  to: string;
}

/** The service provider on whose behalf the building issued an invoice. */
export interface SoldBy {
  providerId: string;
  /** The provider's user id, or null if the provider has deleted their user account. */
  userId: string | null;
}

export interface InvoiceDoc extends ResourceDoc {
  kind: Kind;
  status: InvoiceStatus;
  /** The invoice number, or null for a draft. */
  number: string | null;
  buildingId: string;
  /** The payer's user id, or null if the payer has no user account or has deleted it. */
  payerId: string | null;
  /**
   * The payer's id in the name of their ledger account, `receivable:{id}`. For a user, it is the user id, which stays
   * here after the user is deleted but then identifies nobody.
   */
  account: string;
  /**
   * The id of the payer account. Unless the draft names it, it is set when the invoice is issued. An invoice in a
   * service provider's name has none.
   */
  accountId?: string;
  /**
   * For an owner or tenant without a user account, the id of their contact entry. It is used to find their payer
   * account.
   */
  recordId?: string;
  /**
   * Set on a fee that replaces a corrected invoice: the discount that is carried over from that invoice's credit notes.
   * It is already subtracted from `total`.
   */
  rebate?: number;
  /**
   * Set on a fee invoice that was cancelled and replaced because it was wrong. It is the discount that the invoice's
   * credit notes had given the payer, and that carries over to the replacement.
   */
  granted?: number;
  /** Set if a manager has entered the discounts that make up `granted`, so that the amount is not a guess. */
  isDiscountConfirmed?: true;
  /**
   * The fee invoice's credit notes that a manager has answered for: their ids, their sum, and how much of that sum is a
   * discount. An invoice that stays valid keeps the answer here, so that nobody is asked again.
   */
  confirmedNotes?: { ids: string[]; amount: number; discount: number };
  /**
   * The sum of the payments that are allocated to the invoice. It equals `paid`, and its absence marks an invoice for
   * the migration `openAccounts`. An invoice in a service provider's name (`soldBy`) is an exception to both.
   */
  allocated?: number;
  /** The payer's balance just before this invoice was issued, in minor units. It is negative if the payer had credit. */
  previousBalance?: number;
  subject: PaymentSubject;
  /**
   * An idempotency key that names what caused the invoice, and that has a unique index. Manually written invoices have
   * none.
   */
  source?: string;
  /** For a recurring fee: the id of the fee run (one period's batch of invoices), and the id of the charged unit. */
  runId?: string;
  unitId?: string;
  /** The service provider in whose name the invoice was issued. It is absent if the building is the seller. */
  soldBy?: SoldBy;
  /** The refunds that were made before the invoice was issued. They are already subtracted from `total`. */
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
  /**
   * The number of days after issue within which the invoice must be paid. It is null if nothing is to be paid, as for a
   * booking that was paid in advance.
   */
  paymentDays: number | null;
  /** The end of the day on which the invoice is due. */
  dueAt: Date | null;
  /** The invoice that a credit note corrects. */
  corrects: { id: string; number: string } | null;
  /**
   * Set on a credit note for an amount that should never have been charged. The ledger records such a note on the day
   * of its invoice, or on the first open day if that day is closed.
   */
  isMistake?: true;
  note: string | null;
  files: { pdf: StoredFile; xml: StoredFile | null } | null;
  /** The number of reminders sent. */
  reminders: number;
  /** When the last reminder was sent. */
  remindedAt?: Date;
  /**
   * Set on the invoice for a reminder fee: the overdue invoices for which the fee is charged, and the time of the
   * reminder.
   */
  feeOf?: { invoiceIds: string[]; remindedAt: Date };
  /** A migration sets it on a reminder fee that must be checked at its account's next change, however old the fee is. */
  isUnchecked?: true;
  /** Set on a reminder fee that was credited because the payer turned out to have paid before the reminder. */
  isDisproved?: true;
  /**
   * Identifies the ledger entry of the document that this invoice replaces or reverses, such as `invoice.issued/<id>`.
   * The ledger records this invoice on the same day as that entry, or on the first open day if that day is closed.
   */
  bookedLike?: string;
  /**
   * Set on an invoice that replaces a corrected invoice: the time at which the original was issued. The debt's age
   * counts from this time.
   */
  owedSince?: Date;
  /** When the invoice last became unpaid again, because a payment for it was reversed or returned. */
  reopenedAt?: Date;
  /**
   * When a card payment for the invoice was last started. Writing this field forces a write conflict with any
   * transaction that changes the invoice at the same time.
   */
  cardAt?: Date;
}

export type DraftContent = Pick<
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

/** The tax categories under which no tax is due. */
const UNTAXED_CATEGORIES = new Set(["Z", "E", "AE", "O"]);

/**
 * Checks the tax category of each line.
 * @throws TaxCategoryError if a category doesn't fit the line's rate, the buyer or the other lines
 */
function checkTax(lines: readonly Line[], buyer: Party): void {
  lines.forEach(({ taxCategory, taxRate }, index) => {
    if (UNTAXED_CATEGORIES.has(taxCategory) !== (taxRate === 0))
      throw new TaxCategoryError(index, "rate");
    if (taxCategory === "AE" && buyer.taxId === null)
      throw new TaxCategoryError(index, "buyer");
    if (taxCategory === "O" && lines.some((line) => line.taxCategory !== "O"))
      throw new TaxCategoryError(index, "mix");
  });
}

/** Returns whether a tax id is a VAT id. A VAT id begins with a country code, unlike a national tax number. */
export const isVatId = (taxId: string | null): boolean => /^[A-Z]{2}/.test(taxId ?? "");

/**
 * Checks that the buyer has a VAT id if a line uses reverse charge (rule BR-AE-02 of EN 16931). This check is separate
 * from `checkTax`, so that an existing invoice that breaks the rule can still be credited.
 * @throws TaxCategoryError
 */
export function checkReverseCharge({ lines, buyer }: InvoiceDoc): void {
  const index = lines.findIndex(({ taxCategory }) => taxCategory === "AE");
  if (index >= 0 && !isVatId(buyer.taxId)) throw new TaxCategoryError(index, "vat");
}

function computeAmounts(lines: readonly Line[]) {
  const result = priceLines(lines);
  const sum = (getAmount: (taxSum: TaxSum) => number): number =>
    result.taxes.reduce((subtotal, taxSum) => subtotal + getAmount(taxSum), 0);
  const total = sum(({ gross }) => gross);
  if (total < 1) throw new EmptyInvoiceError();
  if (total > MAX_AMOUNT) throw new AmountTooLargeError(total, MAX_AMOUNT);
  return { ...result, net: sum(({ net }) => net), tax: sum(({ tax }) => tax), total };
}

/**
 * Builds a draft invoice, and computes its tax and totals.
 * @throws TaxCategoryError, EmptyInvoiceError, AmountTooLargeError
 */
export function newDraft(id: string, content: DraftContent, now: Date): InvoiceDoc {
  const {
    lines,
    subject = { type: "invoice", id },
    period = null,
    note = null,
    dueAt = null,
    ...fields
  } = content;
  checkTax(lines, content.buyer);
  return {
    _id: id,
    kind: "invoice",
    status: "draft",
    number: null,
    ...fields,
    subject,
    ...computeAmounts(lines),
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

/**
 * Turns a draft into an issued invoice with its number, due date and payment reference.
 * @throws NotDraftError, TaxCategoryError
 */
export function toIssuedInvoice(
  draft: InvoiceDoc,
  number: string,
  now: Date,
  timeZone: string,
): InvoiceDoc {
  if (draft.status !== "draft") throw new NotDraftError(draft.status, draft.number);
  const { kind, paymentDays, soldBy } = draft;
  if (kind === "invoice") checkReverseCharge(draft);
  const isPayable = kind === "invoice" && paymentDays !== null;
  const defaultDueAt = isPayable ? endOfDayAfter(now, paymentDays, timeZone) : null;
  // The draft's own due date is used only if it is still in the future, because an invoice can't be due before it is
  // issued.
  const dueAt =
    draft.dueAt && defaultDueAt && draft.dueAt > now ? draft.dueAt : defaultDueAt;
  const reference = kind === "invoice" && !soldBy ? numberToReference(number) : null;
  return {
    ...withNextVersion(draft, now),
    number,
    reference,
    issuedAt: now,
    dueAt,
    status: "issued",
  };
}

const withNextVersion = (invoice: InvoiceDoc, now: Date): InvoiceDoc =>
  revise(invoice, now);

/** Returns the time since which the invoice's amount has been owed, or null for a draft. */
export const findOwedSince = ({ owedSince, issuedAt }: InvoiceDoc): Date | null =>
  owedSince ?? issuedAt;

/**
 * Returns the id of the payment for which the invoice was created, such as the payment for a booking. Returns undefined
 * for other invoices.
 */
export const getSourcePaymentId = ({ source }: InvoiceDoc): string | undefined =>
  source?.startsWith("payment/") ? source.split("/")[1] : undefined;

/** Returns the amount that is still to be paid. It is negative if the invoice is overpaid. */
export const computeOutstanding = ({
  total,
  paid,
  credited,
}: Pick<InvoiceDoc, "total" | "paid" | "credited">): number => total - credited - paid;

/**
 * Returns the amount that is still to be paid, after checking that the invoice can be paid.
 * @throws NotIssuedError, NothingToPayError
 */
export function getPayableAmount(invoice: InvoiceDoc): number {
  if (invoice.status === "draft" || invoice.kind === "credit_note")
    throw new NotIssuedError();
  const outstanding = computeOutstanding(invoice);
  if (outstanding <= 0) throw new NothingToPayError();
  return outstanding;
}

/** Derives an issued invoice's status from its amounts and due date. */
export function computeStatus(invoice: InvoiceDoc, now: Date): InvoiceStatus {
  if (
    invoice.status === "draft" ||
    invoice.status === "void" ||
    invoice.kind === "credit_note"
  )
    return invoice.status;
  if (invoice.credited >= invoice.total) return "void";
  if (computeOutstanding(invoice) <= 0) return "paid";
  if (invoice.dueAt && invoice.dueAt <= now) return "overdue";
  return invoice.paid > 0 ? "partly_paid" : "issued";
}

const withCurrentStatus = (invoice: InvoiceDoc, now: Date): InvoiceDoc => ({
  ...invoice,
  status: computeStatus(invoice, now),
  ...(invoice.status === "paid" &&
    computeOutstanding(invoice) > 0 && { reopenedAt: now }),
});

/**
 * Updates the invoice's status for the current time, for example to `overdue`. Returns the same object if the status
 * stays the same.
 */
export const refreshStatus = (invoice: InvoiceDoc, now: Date): InvoiceDoc => {
  const status = computeStatus(invoice, now);
  return status === invoice.status
    ? invoice
    : { ...withNextVersion(invoice, now), status };
};

/**
 * Adds a payment to the invoice, and updates its status.
 * @param amount negative for a refund or a reversal
 */
export const applyPayment = (
  invoice: InvoiceDoc,
  amount: number,
  now: Date,
): InvoiceDoc =>
  withCurrentStatus(
    { ...withNextVersion(invoice, now), paid: invoice.paid + amount },
    now,
  );

/**
 * Adds the amount of a credit note to the invoice, and updates its status.
 * @throws NotIssuedError, CreditAboveRestError
 */
export function applyCredit(invoice: InvoiceDoc, amount: number, now: Date): InvoiceDoc {
  if (invoice.status === "draft" || invoice.kind === "credit_note")
    throw new NotIssuedError();
  const creditableAmount = invoice.total - invoice.credited;
  if (amount > creditableAmount) {
    const { currency } = invoice;
    throw new CreditAboveRestError(
      { amount, currency },
      { amount: creditableAmount, currency },
    );
  }
  return withCurrentStatus(
    { ...withNextVersion(invoice, now), credited: invoice.credited + amount },
    now,
  );
}

/**
 * Discards a draft by setting its status to `void`.
 * @throws NotDraftError
 */
export function toDiscardedDraft(draft: InvoiceDoc, now: Date): InvoiceDoc {
  if (draft.status !== "draft") throw new NotDraftError(draft.status, draft.number);
  return { ...withNextVersion(draft, now), status: "void" };
}

/**
 * Returns whether the actor may see an invoice. Payers see their own issued invoices, service providers see the
 * invoices issued in their name, and managers see all invoices of their buildings. The staff role gives no access to
 * financial data.
 */
export const canSee = (
  actor: Actor,
  { payerId, soldBy, buildingId, number }: InvoiceDoc,
): boolean =>
  (number !== null && [payerId, soldBy?.userId].includes(actor.userId)) ||
  isManagerOf(actor, buildingId);
