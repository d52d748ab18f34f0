import type { Db } from "mongodb";
import type { Store, Tx } from "#backbone";
import { checkVersion, NotFoundError } from "#backbone/basics";
import { implement } from "#shared/domain/implement";
import { findPage } from "#shared/mongo/find-page";
import { checkManages, type ManagedChange } from "../../invoices/repository.ts";
import { issuingGroup } from "../../issuing/issue.ts";
import { charge, houseFor } from "../charge.ts";
import { RunImportedError } from "../errors.ts";
import { beginIssuing, checkDrafts } from "../issue-run.ts";
import { findPlan, findRun, type RunDoc, runs } from "../repository.ts";
import { writeRun } from "../run.ts";
import { beginCrediting, discardAll, redraft } from "../undo-run.ts";
import { viewRuns } from "../view-runs.ts";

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

/** Changes the run as a transaction finds it. @throws VersionMismatchError */
async function changeRun(
  { store, ifMatch }: { store: Store<"billing"> } & Pick<ManagedChange, "ifMatch">,
  { _id, buildingId }: RunDoc,
  change: (tx: Tx<"billing">, run: RunDoc) => Promise<RunDoc>,
): Promise<RunView> {
  const run = await store.inTransaction(
    async (tx) => {
      const known = await runs(tx).findOne({ _id });
      if (!known) throw new NotFoundError("The run");
      checkVersion(known, ifMatch);
      return change(tx, known);
    },
    // It gets its turn between two batches of a run that is being issued.
    issuingGroup(buildingId),
  );
  return viewRun(store.db, run);
}

/** Idempotent: concurrent requests issue the run once. */
export const issueRun = implement(
  "billing.issueRun",
  async ({ params, actor, store, ifMatch, call, now }) => {
    const found = await findRun(store.db, params.id, actor);
    const house = found.imported
      ? undefined
      : await houseFor({ call, db: store.db, now }, found.buildingId);
    return changeRun({ store, ifMatch }, found, async (tx, run) => {
      if (house) await checkDrafts(tx, run, house.occupancy);
      return beginIssuing(tx, run);
    });
  },
);

export const redraftRun = implement(
  "billing.redraftRun",
  async ({ params, actor, store, ifMatch, call, now }) => {
    const found = await findRun(store.db, params.id, actor);
    if (found.imported) throw new RunImportedError();
    const plan = await findPlan(store.db, found.planId, actor);
    const charging = await charge({ call, db: store.db, now }, plan, found.period);
    return changeRun({ store, ifMatch }, found, (tx, run) => redraft(tx, run, charging));
  },
);

export const discardRun = implement(
  "billing.discardRun",
  async ({ params, actor, store, ifMatch }) =>
    changeRun({ store, ifMatch }, await findRun(store.db, params.id, actor), discardAll),
);

export const creditRun = implement(
  "billing.creditRun",
  async ({ params, actor, store, ifMatch }) =>
    changeRun({ store, ifMatch }, await findRun(store.db, params.id, actor), (tx, run) =>
      beginCrediting(tx, run, params.reason),
    ),
);
