/** What a reminder costs. Pure. */
import type { InvoiceDoc } from "./model.ts";
import type { SettingsDoc } from "./settings.ts";

export const FEE_KIND = "reminder-fee";
const SOURCE = "reminder/";

export interface ReminderFee {
  invoiceId: string;
  /** All that are late enough for it. Absent in the jobs of earlier releases. */
  invoiceIds?: string[];
  buildingId: string;
  /** 1: the first reminder. */
  level: number;
  amount: number;
}

/** The idempotency key of the fee's invoice. */
export const sourceOfFee = (invoiceId: string, level: number): string =>
  `${SOURCE}${invoiceId}/${level}`;

/** Minor units. Only somebody who gets the reminder pays for it, and there is no fee on a fee. */
export const feeFor = (
  { reminderFees = [] }: Pick<SettingsDoc, "reminderFees">,
  { payerId, source = "" }: Pick<InvoiceDoc, "payerId" | "source">,
  level: number,
): number =>
  payerId === null || source.startsWith(SOURCE) ? 0 : (reminderFees[level - 1] ?? 0);

export const feeJob = (data: ReminderFee) => ({
  kind: FEE_KIND,
  key: `${data.invoiceId}/${data.level}`,
  data,
});

export const isReminderFee = ({ source = "" }: Pick<InvoiceDoc, "source">): boolean =>
  source.startsWith(SOURCE);

/** Matches the fees of one invoice's reminders. A range, unlike an expression, can define a partial index. */
export const matchFees = (invoiceId = "") => ({
  source: { $gte: SOURCE + invoiceId, $lt: `${SOURCE}${invoiceId}~` },
});
export const ARE_FEES = matchFees();

export const findFeeBasis = ({
  feeOf,
  source = "",
  createdAt,
}: InvoiceDoc): NonNullable<InvoiceDoc["feeOf"]> =>
  feeOf ?? { invoiceIds: source.split("/").slice(1, 2), remindedAt: createdAt };
