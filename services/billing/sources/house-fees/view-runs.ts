import { viewResource } from "#shared/fields";
import type { DbOrTx } from "#shared/mongo/collection";
import { invoices } from "../../documents/invoices/repository.ts";
import type { RunDoc } from "./repository.ts";

interface RunTotals {
  _id: string;
  drafts: number;
  issued: number;
  credited: number;
  draftTotal: number;
  issuedTotal: number;
}

/**
 * Returns the API views of the runs, each with the number and total of its drafts and invoices. One query counts them
 * for all runs.
 */
export async function viewRuns(source: DbOrTx, runs: readonly RunDoc[]) {
  const isDraft = { $cond: [{ $eq: ["$status", "draft"] }, 1, 0] };
  const isIssued = { $cond: [{ $ne: ["$number", null] }, 1, 0] };
  const sign = { $cond: [{ $eq: ["$kind", "invoice"] }, 1, -1] };
  const totals = await invoices(source)
    .aggregate<RunTotals>([
      { $match: { runId: { $in: runs.map(({ _id }) => _id) } } },
      {
        $group: {
          _id: "$runId",
          drafts: { $sum: isDraft },
          issued: { $sum: isIssued },
          credited: { $sum: { $cond: [{ $eq: ["$status", "void"] }, isIssued, 0] } },
          draftTotal: { $sum: { $multiply: [isDraft, sign, "$total"] } },
          issuedTotal: {
            $sum: { $multiply: [isIssued, { $subtract: ["$total", "$credited"] }] },
          },
        },
      },
    ])
    .toArray();
  const byId = new Map(totals.map((runTotals) => [runTotals._id, runTotals]));
  return runs.map((run) => {
    const {
      drafts = 0,
      issued = 0,
      credited = 0,
      draftTotal = 0,
      issuedTotal = 0,
    } = byId.get(run._id) ?? {};
    const { planId, buildingId, period, status, open, imported = false } = run;
    return {
      ...viewResource(run),
      planId,
      buildingId,
      period,
      status,
      drafts,
      issued,
      credited,
      draftTotal,
      issuedTotal,
      open,
      imported,
    };
  });
}
