/** Loads what a plan's charges and their invoices depend on. */

import { checkPlausibleDay } from "../basics/plausible-days.ts";
import { CurrencyMissingError } from "../invoices/errors.ts";
import { type Asking, knownSettings } from "../invoices/load-settings.ts";
import { invoices } from "../invoices/repository.ts";
import { chargesOf, type PlanDoc } from "./plan.ts";
import { runs, standingIn } from "./repository.ts";
import { type Charging, namesOf } from "./run.ts";
import { occupancyOf } from "./units.ts";

/** @throws CurrencyMissingError, NotFoundError */
export async function settingsFor(asking: Asking, buildingId: string) {
  const settings = await knownSettings(asking, buildingId);
  if (settings.currency === null) throw new CurrencyMissingError();
  return { settings, currency: settings.currency };
}

/** The building's settings and who lives in it. @throws CurrencyMissingError, NotFoundError */
export async function houseFor(asking: Asking, buildingId: string) {
  const { settings, currency } = await settingsFor(asking, buildingId);
  const { timeZone } = settings.house;
  const occupancy = await occupancyOf(asking.call, asking.db, buildingId, timeZone);
  return { settings, currency, occupancy };
}

/** @throws CurrencyMissingError, DayImplausibleError, and whatever `chargesOf` throws */
export async function charge(
  asking: Asking,
  plan: PlanDoc,
  period: string,
): Promise<Charging> {
  checkPlausibleDay("/period", period, asking.now);
  const { settings, currency, occupancy } = await houseFor(asking, plan.buildingId);
  const units = occupancy.unitsFor(plan.payer);
  const run = await runs(asking.db).findOne({ planId: plan._id, period });
  const { charges } = chargesOf(
    plan,
    period,
    units,
    await standingIn(invoices(asking.db), run),
  );
  const names = await namesOf(asking.call, charges);
  return { plan, period, settings, currency, names, units, charges };
}
