/** Computes a plan's charges for a period, and loads the data for their invoices. */
import { CurrencyMissingError } from "../invoicing/errors.ts";
import { type Asking, knownSettings } from "../invoicing/house.ts";
import { chargesOf, type PlanDoc } from "./plan.ts";
import { type Charging, namesOf } from "./run.ts";
import { factsOf } from "./units.ts";

/** @throws CurrencyMissingError, NotFoundError */
export async function settingsFor(asking: Asking, buildingId: string) {
  const settings = await knownSettings(asking, buildingId);
  if (settings.currency === null) throw new CurrencyMissingError();
  return { settings, currency: settings.currency };
}

/** @throws CurrencyMissingError, and whatever `chargesOf` throws */
export async function charge(
  asking: Asking,
  plan: PlanDoc,
  period: string,
): Promise<Charging> {
  const { call, db } = asking;
  const { settings, currency } = await settingsFor(asking, plan.buildingId);
  const units = await factsOf(call, db, plan, settings.house.timeZone);
  const charges = chargesOf(plan, period, units);
  const names = await namesOf(call, charges.charges);
  return { ...charges, plan, period, settings, currency, names };
}
