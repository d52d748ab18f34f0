/**
 * The amounts that a plan charges over time: its newest rate, and the rates that applied before it. This file does not
 * access the database.
 */
import { dayBefore } from "./calendar.ts";

export interface Rate {
  amount: number;
}

export interface Rates extends Rate {
  /**
   * The rates of earlier periods, oldest first. `until` is a rate's last day, which is always the last day of a period.
   */
  earlierRates?: (Rate & { until: string })[];
  /**
   * The last 20 amounts that a manager has overwritten without naming a first period for the new amount, the latest
   * first. They are kept because issued invoices may still be based on them.
   */
  formerAmounts?: number[];
}

const MAX_FORMER_AMOUNTS = 20;

export function keepFormerAmount(
  { amount, formerAmounts = [] }: Rates,
  newAmount = amount,
): Pick<Rates, "formerAmounts"> {
  if (newAmount === amount) return {};
  return { formerAmounts: [amount, ...formerAmounts].slice(0, MAX_FORMER_AMOUNTS) };
}

const toRate = ({ amount }: Rate): Rate => ({ amount });

export const findRate = (rates: Rates, day: string): Rate =>
  toRate(rates.earlierRates?.find(({ until }) => day <= until) ?? rates);

/** Returns the plan's new `earlierRates` when a new rate applies from `day` on. Rates for later days are dropped. */
export function keepRatesBefore(
  plan: Rates & { from: string },
  day: string,
): NonNullable<Rates["earlierRates"]> {
  if (day <= plan.from) return [];
  const until = dayBefore(day);
  const endedRates = (plan.earlierRates ?? []).filter((rate) => rate.until < until);
  return [...endedRates, { ...findRate(plan, until), until }];
}
