/** What a plan charges over time: its newest rate, and those that held before it. Pure. */
import { dayBefore } from "./calendar.ts";

export interface Rate {
  amount: number;
}

export interface Rates extends Rate {
  /** Oldest first, each with its last day, which ends a period. */
  earlierRates?: (Rate & { until: string })[];
  /** The amounts that were replaced without a day, the latest first. Invoices may still have them. */
  formerAmounts?: number[];
}

const MAX_FORMER_AMOUNTS = 20;

export function keepFormerAmount(
  { amount, formerAmounts = [] }: Rates,
  next = amount,
): Pick<Rates, "formerAmounts"> {
  if (next === amount) return {};
  return { formerAmounts: [amount, ...formerAmounts].slice(0, MAX_FORMER_AMOUNTS) };
}

const toRate = ({ amount }: Rate): Rate => ({ amount });

export const findRate = (rates: Rates, day: string): Rate =>
  toRate(rates.earlierRates?.find(({ until }) => day <= until) ?? rates);

/** @returns the `earlierRates` of a plan whose new rate holds from `day` on, in place of all later ones */
export function keepRatesBefore(
  plan: Rates & { from: string },
  day: string,
): NonNullable<Rates["earlierRates"]> {
  if (day <= plan.from) return [];
  const until = dayBefore(day);
  const ended = (plan.earlierRates ?? []).filter((rate) => rate.until < until);
  return [...ended, { ...findRate(plan, until), until }];
}
