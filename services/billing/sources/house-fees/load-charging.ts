/** Loads the data that is needed to compute a plan's charges and to draft their invoices. */

import { checkPlausibleDay } from "../../documents/basics/plausible-days.ts";
import { CurrencyMissingError } from "../../documents/invoices/errors.ts";
import {
  type LoadContext,
  loadOrCreateSettings,
} from "../../documents/invoices/load-settings.ts";
import { invoices } from "../../documents/invoices/repository.ts";
import { computeCharges, type PlanDoc } from "./plan.ts";
import { loadActiveInvoices, runs } from "./repository.ts";
import { type ChargingContext, loadPayerNames } from "./run.ts";
import { loadOccupancy } from "./units.ts";

/**
 * Loads a building's billing settings, and checks that a currency is set.
 * @throws CurrencyMissingError, NotFoundError
 */
export async function loadSettingsWithCurrency(context: LoadContext, buildingId: string) {
  const settings = await loadOrCreateSettings(context, buildingId);
  if (settings.currency === null) throw new CurrencyMissingError();
  return { settings, currency: settings.currency };
}

/**
 * Loads a building's billing settings, and its units with their owners and tenants.
 * @throws CurrencyMissingError, NotFoundError
 */
export async function loadBuildingContext(context: LoadContext, buildingId: string) {
  const { settings, currency } = await loadSettingsWithCurrency(context, buildingId);
  const { timeZone } = settings.house;
  const occupancy = await loadOccupancy(context.call, context.db, buildingId, timeZone);
  return { settings, currency, occupancy };
}

/**
 * Loads the building's data, and computes what the plan charges for one period.
 * @throws CurrencyMissingError, DayImplausibleError, and the errors of `computeCharges`
 */
export async function loadChargingContext(
  context: LoadContext,
  plan: PlanDoc,
  period: string,
): Promise<ChargingContext> {
  checkPlausibleDay("/period", period, context.now);
  const { settings, currency, occupancy } = await loadBuildingContext(
    context,
    plan.buildingId,
  );
  const units = occupancy.listUnits(plan.payer);
  const run = await runs(context.db).findOne({ planId: plan._id, period });
  const { charges } = computeCharges(
    plan,
    period,
    units,
    await loadActiveInvoices(invoices(context.db), run),
  );
  const names = await loadPayerNames(context.call, charges);
  return { plan, period, settings, currency, names, units, charges };
}
