/** How a building bills: who owns it, where the money goes, how invoices are numbered. Pure. */
import type { Static } from "typebox";
import { type ResourceDoc, viewResource } from "#shared/fields";
import { revise } from "#shared/revise";
import { dayIn } from "../basics/days.ts";
import { DayAheadError } from "../basics/errors.ts";
import { isIban, plainIban } from "../basics/iban.ts";
import { checkPlausibleDay } from "../basics/plausible-days.ts";
import { CurrencyFixedError, IbanInvalidError, TaxRateError } from "./errors.ts";
import type { Language, Party, Seller } from "./model.ts";
import type { SettingsChangeSchema } from "./schemas.ts";
import type { TaxCategory } from "./tax.ts";

/** The building's details from the residency service. */
export interface House {
  name: string;
  address: string;
  timeZone: string;
}

export interface SettingsDoc extends ResourceDoc {
  house: House;
  /** null: the building's own name and address. */
  ownerName: string | null;
  ownerAddress: string | null;
  country: string | null;
  taxId: string | null;
  iban: string | null;
  prefix: string;
  /** null: nobody has set it, and nothing was charged by the building yet. */
  currency: string | null;
  language: Language;
  paymentDays: number;
  /** The tax rate on what is booked. */
  taxRate: number;
  taxCategory: TaxCategory;
  /** A note for the firm. Nothing is deleted by it. */
  retentionYears: number;
  /** Days after the due date on which a reminder is sent; none: nobody is reminded. */
  reminderDays: number[];
  /** The fees for the first reminder, the second, and so on. Absent: no fees. */
  reminderFees?: number[];
  /** Absent: true. */
  remindersWaitForBank?: boolean;
  /** The firm's own numbers for the accounts of the journal. */
  accountNumbers?: Record<string, string>;
}

/** `_id` is the building's id. */
export const newSettings = (
  buildingId: string,
  house: House,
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

/** @param charged whether the building has issued an invoice @throws CurrencyFixedError, IbanInvalidError, TaxRateError */
export function changeSettings(
  settings: SettingsDoc,
  changes: Static<typeof SettingsChangeSchema>,
  charged: boolean,
  now: Date,
): SettingsDoc {
  const { iban, currency, reminderDays } = changes;
  if (
    charged &&
    currency !== undefined &&
    settings.currency !== null &&
    currency !== settings.currency
  )
    throw new CurrencyFixedError(settings.currency);
  if (typeof iban === "string" && !isIban(iban)) throw new IbanInvalidError();
  const after = revise(settings, now, {
    ...changes,
    ...(typeof iban === "string" && { iban: plainIban(iban) }),
    ...(reminderDays && {
      reminderDays: [...new Set(reminderDays)].toSorted((a, b) => a - b),
    }),
  });
  if ((after.taxCategory === "S") !== after.taxRate > 0) throw new TaxRateError();
  return after;
}

export const sellerOf = ({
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

/** A resident as the buyer, at the building's address. */
export const residentOf = (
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
  const { _id: buildingId, version: __, createdAt: ___, updatedAt: ____, ...rest } = doc;
  return {
    ...viewResource(doc),
    buildingId,
    reminderFees: [],
    remindersWaitForBank: true,
    accountNumbers: {},
    ...rest,
  };
};

/** @throws DayAheadError, DayImplausibleError */
export function checkDay(
  day: string,
  { house }: SettingsDoc,
  now: Date,
  pointer = "/day",
): void {
  const today = dayIn(now, house.timeZone);
  if (day > today) throw new DayAheadError(today, pointer);
  checkPlausibleDay(pointer, day, now);
}
