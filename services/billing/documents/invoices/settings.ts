/**
 * A building's billing settings, such as who issues its invoices, its bank account, and how invoices are numbered. This
 * file does not access the database.
 */
import type { Static } from "typebox";
import { type ResourceDoc, viewResource } from "#shared/fields";
import { revise } from "#shared/revise";
import { toLocalDay } from "../basics/days.ts";
import { DayAheadError } from "../basics/errors.ts";
import { isIban, normalizeIban } from "../basics/iban.ts";
import { checkPlausibleDay } from "../basics/plausible-days.ts";
import { CurrencyFixedError, IbanInvalidError, TaxRateError } from "./errors.ts";
import type { Language, Party, Seller } from "./model.ts";
import type { SettingsChangeSchema } from "./schemas.ts";
import type { TaxCategory } from "./tax.ts";

/** The building's details from the residency service. */
export interface BuildingDetails {
  name: string;
  address: string;
  timeZone: string;
}

export interface SettingsDoc extends ResourceDoc {
  house: BuildingDetails;
  /** The seller's name and address on invoices. If they are null, the building's own name and address are used. */
  ownerName: string | null;
  ownerAddress: string | null;
  country: string | null;
  taxId: string | null;
  iban: string | null;
  prefix: string;
  /** The building's currency, or null if no manager has set it yet. */
  currency: string | null;
  language: Language;
  paymentDays: number;
  /** The tax rate for bookings, in basis points. */
  taxRate: number;
  taxCategory: TaxCategory;
  /**
   * The number of years for which the property management firm must keep invoices. It is informational only, and
   * billing never deletes invoices because of it.
   */
  retentionYears: number;
  /** The numbers of days after the due date on which reminders are sent. With an empty list, no reminders are sent. */
  reminderDays: number[];
  /** The fees for the first reminder, the second, and so on. If the list is absent, reminders are free. */
  reminderFees?: number[];
  /** Whether reminders wait until bank statements past the due day are imported. The default is true. */
  remindersWaitForBank?: boolean;
  /**
   * The account numbers that the firm's own bookkeeping uses for the ledger's accounts. They appear in the exported
   * journal.
   */
  accountNumbers?: Record<string, string>;
}

/** Returns the default settings for a building. Their `_id` is the building's id. */
export const newSettings = (
  buildingId: string,
  house: BuildingDetails,
  now: Date,
): SettingsDoc => ({
  _id: buildingId,
  house,
  ownerName: null,
  ownerAddress: null,
  country: null,
  taxId: null,
  iban: null,
  prefix: "INV",
  currency: null,
  language: "en",
  paymentDays: 14,
  taxRate: 0,
  taxCategory: "O",
  retentionYears: 10,
  reminderDays: [],
  version: 1,
  createdAt: now,
  updatedAt: now,
});

/**
 * Validates the changes, and returns the settings with the changes applied.
 * @param hasInvoices whether the building has issued an invoice, after which its currency is fixed
 * @throws CurrencyFixedError, IbanInvalidError, TaxRateError
 */
export function changeSettings(
  settings: SettingsDoc,
  changes: Static<typeof SettingsChangeSchema>,
  hasInvoices: boolean,
  now: Date,
): SettingsDoc {
  const { iban, currency, reminderDays } = changes;
  if (
    hasInvoices &&
    currency !== undefined &&
    settings.currency !== null &&
    currency !== settings.currency
  )
    throw new CurrencyFixedError(settings.currency);
  if (typeof iban === "string" && !isIban(iban)) throw new IbanInvalidError();
  const updatedSettings = revise(settings, now, {
    ...changes,
    ...(typeof iban === "string" && { iban: normalizeIban(iban) }),
    ...(reminderDays && {
      reminderDays: [...new Set(reminderDays)].toSorted((a, b) => a - b),
    }),
  });
  if ((updatedSettings.taxCategory === "S") !== updatedSettings.taxRate > 0)
    throw new TaxRateError();
  return updatedSettings;
}

export const toSeller = ({
  house,
  ownerName,
  ownerAddress,
  country,
  taxId,
  iban,
}: SettingsDoc): Seller => ({
  name: ownerName ?? house.name,
  address: ownerAddress ?? house.address,
  country,
  taxId,
  iban,
});

/** Returns the buyer's details for an invoice to a resident, using the building's address. */
export const toResidentBuyer = (
  { house, country }: SettingsDoc,
  name: string,
  unitName?: string,
): Party => ({
  name,
  address: unitName === undefined ? house.address : `${house.address}, ${unitName}`,
  country,
  taxId: null,
});

export const viewSettings = ({ house: _, ...doc }: SettingsDoc) => {
  const {
    _id: buildingId,
    version: __,
    createdAt: ___,
    updatedAt: ____,
    ...fields
  } = doc;
  return {
    ...viewResource(doc),
    buildingId,
    reminderFees: [],
    remindersWaitForBank: true,
    accountNumbers: {},
    ...fields,
  };
};

/**
 * Checks that a day is not in the future in the building's time zone, and that its year is plausible.
 * @throws DayAheadError, DayImplausibleError
 */
export function checkDay(
  day: string,
  { house }: SettingsDoc,
  now: Date,
  pointer = "/day",
): void {
  const today = toLocalDay(now, house.timeZone);
  if (day > today) throw new DayAheadError(today, pointer);
  checkPlausibleDay(pointer, day, now);
}
