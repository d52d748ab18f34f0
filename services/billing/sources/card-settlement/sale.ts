/**
 * Pure functions that build the seller, buyer and lines of an invoice. The seller of a booking is the building, and the
 * seller of a job is the service provider.
 */

import type { ResultOf } from "#shared/contract";
import { toLocalDay } from "#shared/days";
import { getDateFormat } from "#shared/text/date-format";
import { splitByWeights } from "../../documents/basics/money.ts";
import type { DraftContent, Line } from "../../documents/invoices/model.ts";
import { invoiceWords } from "../../documents/invoices/pdf/words.ts";
import {
  type SettingsDoc,
  toResidentBuyer,
  toSeller,
} from "../../documents/invoices/settings.ts";
import { QUANTITY_ONE, type TaxCategory } from "../../documents/invoices/tax.ts";

interface SaleLine {
  text: string;
  amount: number;
  taxRate: number;
  taxCategory: TaxCategory;
}

export interface Sale
  extends Pick<DraftContent, "seller" | "buyer" | "soldBy" | "period" | "note"> {
  lines: readonly SaleLine[];
}

/** Builds the invoice content for a booking, in the building's language. */
export function buildBookingSale(
  { resourceName, from, to }: ResultOf<"booking.receipt">,
  amount: number,
  payerName: string,
  settings: SettingsDoc,
): Sale {
  const { taxRate, taxCategory, language, house } = settings;
  const [start, end] = [new Date(from), new Date(to)];
  const format = (time: Date, style: "time" | "dayAndTime"): string =>
    getDateFormat(invoiceWords(language).locale, style, house.timeZone).format(time);
  const isOneDay = toLocalDay(start, house.timeZone) === toLocalDay(end, house.timeZone);
  const timeRange = `${format(start, "dayAndTime")} – ${format(end, isOneDay ? "time" : "dayAndTime")}`;
  return {
    seller: toSeller(settings),
    buyer: toResidentBuyer(settings, payerName),
    lines: [{ text: `${resourceName}, ${timeRange}`, amount, taxRate, taxCategory }],
  };
}

/**
 * Builds the invoice content for a marketplace job, from the lines that the customer has accepted. The building issues
 * this invoice on behalf of the service provider (EU directive 2006/112/EC, article 220).
 */
export function buildJobSale(
  { lines, seller, isForHouse, isCancelled, from, to }: ResultOf<"marketplace.receipt">,
  payerName: string,
  settings: SettingsDoc,
): Sale {
  const words = invoiceWords(settings.language);
  const { providerId, userId, ...sellerDetails } = seller;
  const name = sellerDetails.name || words.formerProvider;
  const { iban: _, ...buildingAsBuyer } = toSeller(settings);
  const isTaxed = lines.some(({ taxRate }) => taxRate > 0);
  // Choose the e-invoice tax category for lines with a rate of 0. It is "exempt" (E) if the seller has a tax id or
  // charges tax on another line, and otherwise "out of scope" (O).
  const zeroRateCategory = isTaxed || sellerDetails.taxId !== null ? "E" : "O";
  const toLocalDate = (time: string): string =>
    toLocalDay(new Date(time), settings.house.timeZone);
  return {
    seller: { ...sellerDetails, name, iban: null },
    buyer: isForHouse ? buildingAsBuyer : toResidentBuyer(settings, payerName),
    soldBy: { providerId, userId },
    period: { from: toLocalDate(from), to: toLocalDate(to) },
    note: words.onBehalf({ house: buildingAsBuyer.name, provider: name }),
    lines: lines.map((line) => ({
      ...line,
      text: isCancelled ? words.cancellationFee({ work: line.text }) : line.text,
      taxCategory: line.taxRate > 0 ? "S" : zeroRateCategory,
    })),
  };
}

/**
 * Converts the sale's lines to invoice lines that add up to `amount`. For example, if `amount` is €50, lines of €60 and
 * €40 become €30 and €20.
 * @param amount the payment minus its refunds, in minor units
 */
export function buildInvoiceLines(
  { lines }: Pick<Sale, "lines">,
  amount: number,
): Line[] {
  const parts = splitByWeights(
    amount,
    lines.map((line) => line.amount),
  );
  return lines.map(({ text, taxRate, taxCategory }, index) => ({
    text,
    quantity: QUANTITY_ONE,
    unitPrice: parts[index] ?? 0,
    taxRate,
    taxCategory,
  }));
}
