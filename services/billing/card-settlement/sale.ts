/** Describes a sale for its invoice: the building sells bookings, and service providers sell their work. Pure. */
import { DateTime } from "luxon";
import type { ResultOf } from "#shared/contract";
import { splitByWeights } from "../basics/money.ts";
import type { DraftContent, Line } from "../invoices/model.ts";
import { invoiceWords } from "../invoices/pdf/words.ts";
import { type SettingsDoc, toResidentBuyer, toSeller } from "../invoices/settings.ts";
import { QUANTITY_ONE, type TaxCategory } from "../invoices/tax.ts";

interface Sold {
  text: string;
  amount: number;
  taxRate: number;
  taxCategory: TaxCategory;
}

export interface Sale
  extends Pick<DraftContent, "seller" | "buyer" | "soldBy" | "period" | "note"> {
  lines: readonly Sold[];
}

/** Describes a booking in the building's language. */
export function saleOfBooking(
  { resourceName, from, to }: ResultOf<"booking.receipt">,
  amount: number,
  payer: string,
  settings: SettingsDoc,
): Sale {
  const { taxRate, taxCategory, language, house } = settings;
  const [start, end] = [from, to].map((time) =>
    DateTime.fromISO(time, { zone: house.timeZone }).setLocale(
      invoiceWords(language).locale,
    ),
  ) as [DateTime, DateTime];
  const last = end.hasSame(start, "day") ? DateTime.TIME_SIMPLE : DateTime.DATETIME_MED;
  const hours = `${start.toLocaleString(DateTime.DATETIME_MED)} – ${end.toLocaleString(last)}`;
  return {
    seller: toSeller(settings),
    buyer: toResidentBuyer(settings, payer),
    lines: [{ text: `${resourceName}, ${hours}`, amount, taxRate, taxCategory }],
  };
}

/** The lines that the customer has accepted. The building writes it in the provider's name (directive 2006/112/EC, article 220). */
export function saleOfJob(
  { lines, seller, isForHouse, isCancelled, from, to }: ResultOf<"marketplace.receipt">,
  payer: string,
  settings: SettingsDoc,
): Sale {
  const words = invoiceWords(settings.language);
  const { providerId, userId, ...party } = seller;
  const name = party.name || words.formerProvider;
  const { iban: _, ...house } = toSeller(settings);
  const isTaxed = lines.some(({ taxRate }) => taxRate > 0);
  // A line without tax is exempt (E) if the seller is liable for tax, and otherwise out of scope (O).
  const untaxed = isTaxed || party.taxId !== null ? "E" : "O";
  const day = (time: string): string =>
    DateTime.fromISO(time, { zone: settings.house.timeZone }).toFormat("yyyy-MM-dd");
  return {
    seller: { ...party, name, iban: null },
    buyer: isForHouse ? house : toResidentBuyer(settings, payer),
    soldBy: { providerId, userId },
    period: { from: day(from), to: day(to) },
    note: words.onBehalf({ house: house.name, provider: name }),
    lines: lines.map((line) => ({
      ...line,
      text: isCancelled ? words.cancellationFee({ work: line.text }) : line.text,
      taxCategory: line.taxRate > 0 ? "S" : untaxed,
    })),
  };
}

/** @param amount the total after refunds, which is split proportionally over the lines */
export function linesOf({ lines }: Pick<Sale, "lines">, amount: number): Line[] {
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
