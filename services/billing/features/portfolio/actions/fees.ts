import pLimit from "p-limit";
import type { Call } from "#backbone";
import type { ResultOf } from "#shared/contract";
import { implement } from "#shared/domain/implement";
import { toRefusal } from "#shared/domain/refusal";
import { billingSettings } from "../../../documents/invoices/repository.ts";
import { dayToPeriod } from "../../../sources/house-fees/calendar.ts";
import { plans, runs } from "../../../sources/house-fees/repository.ts";
import { viewRuns } from "../../../sources/house-fees/view-runs.ts";
import { MAX_PREVIEWS } from "../contract.ts";
import { loadManagedBuildingIds } from "../scope.ts";

type Fee = ResultOf<"billing.listFees">["items"][number];

/**
 * The number of previews that are calculated at the same time. It is limited so that a manager of many buildings
 * doesn't use up the connections of other services.
 */
const MAX_CONCURRENT_PREVIEWS = 4;

/**
 * Adds to a fee a preview of what is left to invoice. It calls the plan's own preview action, so that this list and the
 * plan's page show the same figures.
 */
async function addPreview(call: Call, fee: Fee): Promise<Fee> {
  const { planId: id, period, run } = fee;
  try {
    const {
      missing: missingCharges,
      outdated: outdatedDraftCount,
      total: owedTotal,
      open: unitsWithoutPayer,
    } = await call("billing.previewPlan", { id, period });
    const invoiceCount = missingCharges.length + (run?.drafts ?? 0) - outdatedDraftCount;
    // If some drafts are outdated, they will be replaced, so the total is derived from what is owed instead of from the
    // drafts.
    const total =
      outdatedDraftCount > 0
        ? Math.max(0, owedTotal - (run?.issuedTotal ?? 0))
        : missingCharges.reduce((sum, { amount }) => sum + amount, run?.draftTotal ?? 0);
    return {
      ...fee,
      preview: { invoices: invoiceCount, total, open: unitsWithoutPayer },
    };
  } catch (error) {
    const { code, message } = toRefusal(id, error);
    return { ...fee, refusal: { code, message } };
  }
}

export const listFees = implement(
  "billing.listFees",
  async ({ params: { buildingIds, month, preview }, actor, store: { db }, call }) => {
    const $in = await loadManagedBuildingIds(db, actor, buildingIds);
    const [chargePlans, settings] = await Promise.all([
      plans(db)
        .find(
          { buildingId: { $in } },
          { projection: { buildingId: 1, name: 1, interval: 1, from: 1, to: 1 } },
        )
        .toArray(),
      billingSettings(db)
        .find({ _id: { $in } }, { projection: { currency: 1 } })
        .toArray(),
    ]);
    const currencies = new Map(settings.map(({ _id, currency }) => [_id, currency]));
    const dueFees = chargePlans.flatMap(
      ({ _id: planId, buildingId, name, interval, from, to }) => {
        const period = dayToPeriod(interval, `${month}-01`);
        const currency = currencies.get(buildingId);
        const isDue = from.slice(0, 7) <= month && (to === null || to >= month);
        return isDue && currency ? { buildingId, planId, name, period, currency } : [];
      },
    );
    const existingRuns = await runs(db)
      .find({
        planId: { $in: dueFees.map(({ planId }) => planId) },
        period: { $in: [...new Set(dueFees.map(({ period }) => period))] },
      })
      .toArray();
    const views = new Map(
      (await viewRuns(db, existingRuns)).map((run) => [run.planId + run.period, run]),
    );
    const items = dueFees.map((fee) => ({
      ...fee,
      run: views.get(fee.planId + fee.period) ?? null,
    }));
    if (!preview) return { items };
    return {
      items: await pLimit(MAX_CONCURRENT_PREVIEWS).map(items, (fee, index) =>
        index < MAX_PREVIEWS ? addPreview(call, fee) : fee,
      ),
    };
  },
);
