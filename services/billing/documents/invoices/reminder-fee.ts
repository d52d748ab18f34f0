/**
 * Determines the fee for a payment reminder, and recognizes the invoices that charge such fees. This file does not
 * access the database.
 */
import type { InvoiceDoc } from "./model.ts";
import type { SettingsDoc } from "./settings.ts";

export const FEE_KIND = "reminder-fee";
const SOURCE_PREFIX = "reminder/";

export interface ReminderFee {
  invoiceId: string;
  /** The ids of all overdue invoices that this one reminder fee covers. */
  invoiceIds: string[];
  buildingId: string;
  /** The number of the reminder, starting at 1. */
  level: number;
  amount: number;
}

/** Returns the idempotency key (`source`) of the invoice that charges a reminder fee. */
export const buildFeeSource = (invoiceId: string, level: number): string =>
  `${SOURCE_PREFIX}${invoiceId}/${level}`;

/**
 * Returns the fee for a reminder in minor units. It is 0 if the payer has no user account, or if the overdue invoice is
 * itself a reminder fee.
 */
export const getReminderFee = (
  { reminderFees = [] }: Pick<SettingsDoc, "reminderFees">,
  { payerId, source = "" }: Pick<InvoiceDoc, "payerId" | "source">,
  level: number,
): number =>
  payerId === null || source.startsWith(SOURCE_PREFIX)
    ? 0
    : (reminderFees[level - 1] ?? 0);

export const buildFeeJob = (data: ReminderFee) => ({
  kind: FEE_KIND,
  key: `${data.invoiceId}/${data.level}`,
  data,
});

export const isReminderFee = ({ source = "" }: Pick<InvoiceDoc, "source">): boolean =>
  source.startsWith(SOURCE_PREFIX);

/**
 * Returns a filter for the reminder fees whose `source` names this invoice, or for all reminder fees if no id is given.
 * It uses a range, because a partial index can't be defined with a regular expression.
 */
export const buildFeeFilter = (invoiceId = "") => ({
  source: { $gte: SOURCE_PREFIX + invoiceId, $lt: `${SOURCE_PREFIX}${invoiceId}~` },
});
export const REMINDER_FEE_FILTER = buildFeeFilter();
