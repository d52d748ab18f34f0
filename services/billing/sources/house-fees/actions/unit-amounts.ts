import { checkVersion, NotFoundError } from "#backbone/basics";
import { implement } from "#shared/domain/implement";
import { save } from "#shared/mongo/save";
import { publishCorrection } from "../../../documents/basics/audit.ts";
import { checkPlausibleDay } from "../../../documents/basics/plausible-days.ts";
import { PlanNotDueError, UnitUnknownError } from "../errors.ts";
import { clipToPlanTerm, parsePeriod, viewPlan } from "../plan.ts";
import { findPlan, plans } from "../repository.ts";
import { setUnitAmounts } from "../unit-amounts.ts";

export const putUnitAmounts = implement(
  "billing.putUnitAmounts",
  async ({ params: { id: _id, period, units }, actor, ifMatch, store, call, now }) => {
    const { buildingId } = await findPlan(store.db, _id, actor);
    checkPlausibleDay("/period", period, now);
    const occupancy = await call("residency.occupancy", { buildingId });
    const unitIds = new Set(occupancy.units.map(({ id }) => id));
    const unknownIndex = units.findIndex(({ unitId }) => !unitIds.has(unitId));
    if (unknownIndex >= 0) throw new UnitUnknownError(unknownIndex);
    const amounts = new Map(units.map(({ unitId, amount }) => [unitId, amount]));
    return store.inTransaction(async (tx) => {
      const plan = await plans(tx).findOne({ _id });
      if (!plan) throw new NotFoundError("The charge plan");
      checkVersion(plan, ifMatch);
      const span = parsePeriod(plan, period);
      if (!clipToPlanTerm(plan, span)) throw new PlanNotDueError(plan.from, plan.to);
      const unitAmounts = setUnitAmounts(plan.unitAmounts ?? [], span.from, amounts);
      const updatedPlan = await save(tx, plans, plan, { unitAmounts });
      publishCorrection(tx, "unit_amounts_set", plan, {
        day: span.from,
        count: amounts.size,
      });
      return viewPlan(updatedPlan);
    });
  },
);
