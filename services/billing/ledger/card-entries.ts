/** What the entries about card payments share. Pure. */

import type { PaymentDoc, Purse } from "../card-payments/model.ts";
import { type Account, providerClearing } from "./accounts.ts";
import type { Entry } from "./postings.ts";

/** What the provider holds. A building's own money is kept apart from what the installation's account holds for it. */
export const clearingOf = ({ name, account }: Purse): Account =>
  providerClearing(account === undefined ? name : `${name}:connected`);

export const entryOf = (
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

export const feeCause = (paymentId: string): string => `payment.fee/${paymentId}`;
