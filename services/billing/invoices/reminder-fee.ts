/** What a reminder costs. Pure. */
import type { InvoiceDoc } from "./model.ts";
import type { SettingsDoc } from "./settings.ts";

export const FEE_KIND = "reminder-fee";
const SOURCE = "reminder/";

export interface ReminderFee {
  invoiceId: string;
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

export const feeJob = (
  { _id: invoiceId, buildingId }: InvoiceDoc,
  level: number,
  amount: number,
) => ({
  kind: FEE_KIND,
  key: `${invoiceId}/${level}`,
  data: { invoiceId, buildingId, level, amount } satisfies ReminderFee,
});
