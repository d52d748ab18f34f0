import { isDeepStrictEqual } from "node:util";
import { checkVersion, NotFoundError } from "#backbone/basics";
import { implement } from "#shared/domain/implement";
import { save } from "#shared/mongo/save";
import { inWorker } from "#shared/workers/pool";
import { publishCorrection } from "../../../documents/basics/audit.ts";
import { checkPlausibleDay } from "../../../documents/basics/plausible-days.ts";
import { PlanNotDueError } from "../../../sources/house-fees/errors.ts";
import { loadBuildingContext } from "../../../sources/house-fees/load-charging.ts";
import { clipToPlanTerm, parsePeriod } from "../../../sources/house-fees/plan.ts";
import { findRate } from "../../../sources/house-fees/rates.ts";
import { findPlan, plans } from "../../../sources/house-fees/repository.ts";
import {
  findUnitAmounts,
  setUnitAmounts,
} from "../../../sources/house-fees/unit-amounts.ts";
import { existsOnDay } from "../../../sources/house-fees/unit-history.ts";
import { PlanBasisError } from "../errors.ts";
import { loadLayouts, saveLayout } from "../layouts.ts";
import type { readAmounts } from "../read-amounts.ts";
import { buildReportOrThrow } from "../report.ts";

const readInWorker = inWorker<typeof readAmounts>(
  new URL("../read-amounts.ts", import.meta.url),
  "readAmounts",
);

export const importUnitAmounts = implement(
  "billing.importUnitAmounts",
  async ({ params, actor, ifMatch, store, call, now }) => {
    const { id: _id, period, dryRun = false, ...input } = params;
    const storedPlan = await findPlan(store.db, _id, actor);
    if (storedPlan.basis !== "unit") throw new PlanBasisError();
    checkPlausibleDay("/period", period, now);
    const span = parsePeriod(storedPlan, period);
    if (!clipToPlanTerm(storedPlan, span))
      throw new PlanNotDueError(storedPlan.from, storedPlan.to);
    const { settings, currency, occupancy } = await loadBuildingContext(
      { db: store.db, call, now },
      storedPlan.buildingId,
    );
    const allUnits = occupancy.listUnits(storedPlan.payer);
    const units = allUnits.filter((unit) => existsOnDay(unit, span.from));
    const sheet = await readInWorker(input, {
      units: allUnits,
      day: span.from,
      currency,
      timeZone: settings.house.timeZone,
      now,
      layouts: await loadLayouts(store.db, storedPlan.buildingId, "amounts"),
    });
    const report = buildReportOrThrow(sheet, dryRun);
    const amounts = new Map(sheet.rows.map(({ unit, amount }) => [unit.unitId, amount]));

    return store.inTransaction(async (tx) => {
      const plan = await plans(tx).findOne({ _id });
      if (!plan) throw new NotFoundError("The charge plan");
      checkVersion(plan, ifMatch);
      const { from: day } = span;
      const unitAmounts = setUnitAmounts(plan.unitAmounts ?? [], day, amounts);
      const previousAmounts = findUnitAmounts(plan.unitAmounts ?? [], day);
      const newAmounts = findUnitAmounts(unitAmounts, day);
      const { amount: defaultAmount } = findRate(plan, day);
      const changes = sheet.rows
        .filter(
          ({ unit, amount }) => amount !== (previousAmounts.get(unit.unitId) ?? null),
        )
        .map(({ unit: { unitId, name }, amount }) => ({
          unitId,
          unitName: name,
          before: previousAmounts.get(unitId) ?? defaultAmount,
          amount: amount ?? defaultAmount,
        }));
      if (!dryRun) await saveLayout(tx, plan.buildingId, "amounts", sheet.layout);
      if (!dryRun && !isDeepStrictEqual(unitAmounts, plan.unitAmounts ?? [])) {
        await save(tx, plans, plan, { unitAmounts });
        publishCorrection(tx, "unit_amounts_imported", plan, {
          day,
          count: changes.length,
        });
      }
      return {
        ...report,
        changes,
        unchanged: sheet.rows.length - changes.length,
        unlisted: units.length - sheet.rows.length,
        total: units.reduce(
          (sum, { unitId }) => sum + (newAmounts.get(unitId) ?? defaultAmount),
          0,
        ),
      };
    });
  },
);
