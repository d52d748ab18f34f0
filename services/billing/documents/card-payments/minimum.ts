/** The smallest amounts that can be paid online. */
import type { Money } from "#shared/money";

/**
 * Stripe's minimum charge in minor units, for the currencies in which Stripe pays out. For other currencies the minimum
 * depends on an exchange rate, so only Stripe checks it:
 * https://docs.stripe.com/currencies#minimum-and-maximum-charge-amounts
 */
const MINIMUM_CHARGES: Readonly<Record<string, number>> = {
  AED: 200,
  AUD: 50,
  BRL: 50,
  CAD: 50,
  CHF: 50,
  CZK: 1_500,
  DKK: 250,
  EUR: 50,
  GBP: 30,
  HKD: 400,
  HUF: 17_500,
  INR: 50,
  JPY: 50,
  MXN: 1_000,
  MYR: 200,
  NOK: 300,
  NZD: 50,
  PLN: 200,
  RON: 200,
  SEK: 300,
  SGD: 50,
  THB: 1_000,
  USD: 50,
};

/** Returns the currency's minimum charge if the amount is below it, and otherwise undefined. */
export function findUnmetMinimum({ amount, currency }: Money): Money | undefined {
  const minimum = MINIMUM_CHARGES[currency] ?? 1;
  return amount < minimum ? { amount: minimum, currency } : undefined;
}
