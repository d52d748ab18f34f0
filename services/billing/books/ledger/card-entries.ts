/** Helpers for building the ledger entries of card payments. The functions are pure. */

import type { PaymentDoc, ProviderAccount } from "../../documents/card-payments/model.ts";
import { type Account, providerClearing } from "./accounts.ts";
import type { Entry } from "./postings.ts";

/**
 * Returns the ledger account for the money that a payment provider holds. Money in a building's own (connected) account
 * at the provider is kept separate from money in the platform's account.
 */
export const getClearingAccount = ({ name, account }: ProviderAccount): Account =>
  providerClearing(account === undefined ? name : `${name}:connected`);

export const buildCardEntry = (
  { subject, currency, buildingId, account }: PaymentDoc,
  cause: string,
  lines: Entry["lines"],
  movedOn?: Date,
): Entry => ({
  cause,
  lines,
  subject,
  currency,
  buildingId,
  payer: account,
  ...(movedOn && { movedOn }),
});

export const buildFeeCause = (paymentId: string): string => `payment.fee/${paymentId}`;
