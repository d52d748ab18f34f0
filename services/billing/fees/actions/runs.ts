import type { Db } from "mongodb";
import { checkVersion, NotFoundError } from "#backbone/basics";
import { implement } from "#shared/domain/implement";
import { viewResource } from "#shared/fields";
import { findPage } from "#shared/mongo/find-page";
import { checkManages, invoices } from "../../invoicing/repository.ts";
import { charge } from "../charge.ts";
import { beginIssuing } from "../issue-run.ts";
import { findPlan, findRun, RUNS, type RunDoc, runs } from "../repository.ts";
import { writeRun } from "../run.ts";

interface Count {
  _id: string;
  drafts: number;
  issued: number;
}

/** Adds each run's progress, counted in one query. */
async function viewRuns(db: Db, found: readonly RunDoc[]) {
  const isDraft = { $cond: [{ $eq: ["$status", "draft"] }, 1, 0] };
  const isIssued = { $cond: [{ $ne: ["$number", null] }, 1, 0] };
  const counts = await invoices(db)
    .aggregate<Count>([
      { $match: { runId: { $in: found.map(({ _id }) => _id) } } },
      {
        $group: { _id: "$runId", drafts: { $sum: isDraft }, issued: { $sum: isIssued } },
      },
    ])
    .toArray();
  const byId = new Map(counts.map((count) => [count._id, count]));
  return found.map((run) => {
    const { drafts = 0, issued = 0 } = byId.get(run._id) ?? {};
    const { planId, buildingId, period, status, open, imported = false } = run;
    return {
      ...viewResource(run),
      planId,
      buildingId,
      period,
      status,
      drafts,
      issued,
      open,
      imported,
    };
  });
}

type RunView = Awaited<ReturnType<typeof viewRuns>>[number];
const viewRun = async (db: Db, run: RunDoc): Promise<RunView> => {
  const [view] = await viewRuns(db, [run]);
  if (!view) throw new NotFoundError("The run");
  return view;
};

export const createRun = implement(
  "billing.createRun",
  async ({ params, actor, store, call, now }) => {
    const plan = await findPlan(store.db, params.id, actor);
    const charging = await charge({ call, db: store.db, now }, plan, params.period);
    const group = `runs of ${plan._id}`;
    const { run } = await store.inTransaction((tx) => writeRun(tx, charging), {
      group,
    });
    return viewRun(store.db, run);
  },
);

export const listRuns = implement(
  "billing.listRuns",
  async ({ params, actor, store: { db } }) => {
    checkManages(actor, params.id);
    const { items, nextCursor } = await findPage(
      runs(db),
      { buildingId: params.id },
      params,
      (run) => run,
    );
    return { items: await viewRuns(db, items), nextCursor };
  },
);

export const getRun = implement(
  "billing.getRun",
  async ({ params, actor, store: { db } }) =>
    viewRun(db, await findRun(db, params.id, actor)),
);

/** Idempotent: concurrent requests issue the run once. */
export const issueRun = implement(
  "billing.issueRun",
  async ({ params, actor, store, ifMatch }) => {
    await findRun(store.db, params.id, actor);
    const run = await store.inTransaction(async (tx) => {
      const known = await tx.collection<RunDoc>(RUNS).findOne({ _id: params.id });
      if (!known) throw new NotFoundError("The run");
      checkVersion(known, ifMatch);
      return beginIssuing(tx, known);
    });
    return viewRun(store.db, run);
  },
);
