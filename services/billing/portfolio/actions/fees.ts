import pLimit from "p-limit";
import type { Call } from "#backbone";
import type { ResultOf } from "#shared/contract";
import { implement } from "#shared/domain/implement";
import { refusalOf } from "#shared/domain/refusal";
import { periodOf } from "../../house-fees/calendar.ts";
import { plans, runs } from "../../house-fees/repository.ts";
import { viewRuns } from "../../house-fees/view-runs.ts";
import { settingsOf } from "../../invoices/repository.ts";
import { MAX_PREVIEWS } from "../contract.ts";
import { loadScope } from "../scope.ts";

type Fee = ResultOf<"billing.listFees">["items"][number];

/** A manager of many buildings must not use up the connections of other services. */
const PREVIEWS_AT_ONCE = 4;

/** Asks for the plan's own preview, so both pages say the same. */
async function addPreview(call: Call, fee: Fee): Promise<Fee> {
  const { planId: id, period, run } = fee;
  try {
    const {
      missing,
      outdated,
      total: owed,
      open,
    } = await call("billing.previewPlan", { id, period });
    const invoices = missing.length + (run?.drafts ?? 0) - outdated;
    // Outdated drafts are replaced, so their sum says nothing.
    const total =
      outdated > 0
        ? Math.max(0, owed - (run?.issuedTotal ?? 0))
        : missing.reduce((sum, { amount }) => sum + amount, run?.draftTotal ?? 0);
    return { ...fee, preview: { invoices, total, open } };
  } catch (error) {
    const { code, message } = refusalOf(id, error);
    return { ...fee, refusal: { code, message } };
  }
}

export const listFees = implement(
  "billing.listFees",
  async ({ params: { buildingIds, month, preview }, actor, store: { db }, call }) => {
    const $in = await loadScope(db, actor, buildingIds);
    const [all, settings] = await Promise.all([
      plans(db)
        .find(
          { buildingId: { $in } },
          { projection: { buildingId: 1, name: 1, interval: 1, from: 1, to: 1 } },
        )
        .toArray(),
      settingsOf(db)
        .find({ _id: { $in } }, { projection: { currency: 1 } })
        .toArray(),
    ]);
    const currencies = new Map(settings.map(({ _id, currency }) => [_id, currency]));
    const due = all.flatMap(({ _id: planId, buildingId, name, interval, from, to }) => {
      const period = periodOf(interval, `${month}-01`);
      const currency = currencies.get(buildingId);
      const isDue = from.slice(0, 7) <= month && (to === null || to >= month);
      return isDue && currency ? { buildingId, planId, name, period, currency } : [];
    });
    const made = await runs(db)
      .find({
        planId: { $in: due.map(({ planId }) => planId) },
        period: { $in: [...new Set(due.map(({ period }) => period))] },
      })
      .toArray();
    const views = new Map(
      (await viewRuns(db, made)).map((run) => [run.planId + run.period, run]),
    );
    const items = due.map((fee) => ({
      ...fee,
      run: views.get(fee.planId + fee.period) ?? null,
    }));
    if (!preview) return { items };
    return {
      items: await pLimit(PREVIEWS_AT_ONCE).map(items, (fee, at) =>
        at < MAX_PREVIEWS ? addPreview(call, fee) : fee,
      ),
    };
  },
);
