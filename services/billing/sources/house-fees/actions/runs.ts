import type { Store, Tx } from "#backbone";
import { checkVersion, NotFoundError } from "#backbone/basics";
import { implement } from "#shared/domain/implement";
import type { DbOrTx } from "#shared/mongo/collection";
import { findPage } from "#shared/mongo/find-page";
import { issuingGroup } from "../../../books/issuing/issue.ts";
import {
  checkManages,
  type ManagedChange,
} from "../../../documents/invoices/repository.ts";
import { RunImportedError } from "../errors.ts";
import { beginIssuing, checkDrafts } from "../issue-run.ts";
import { loadBuildingContext, loadChargingContext } from "../load-charging.ts";
import { findPlan, findRun, type RunDoc, runs } from "../repository.ts";
import { writeRun } from "../run.ts";
import { beginCrediting, discardAll, redraft } from "../undo-run.ts";
import { viewRuns } from "../view-runs.ts";

type RunView = Awaited<ReturnType<typeof viewRuns>>[number];
/** A command calls it inside its transaction, because a repeated request gets the result of that transaction. */
const viewRun = async (source: DbOrTx, run: RunDoc): Promise<RunView> => {
  const [view] = await viewRuns(source, [run]);
  if (!view) throw new NotFoundError("The run");
  return view;
};

export const createRun = implement(
  "billing.createRun",
  async ({ params, actor, store, call, now }) => {
    const plan = await findPlan(store.db, params.id, actor);
    const chargingContext = await loadChargingContext(
      { call, db: store.db, now },
      plan,
      params.period,
    );
    const group = `runs of ${plan._id}`;
    return store.inTransaction(
      async (tx) => viewRun(tx, (await writeRun(tx, chargingContext)).run),
      { group },
    );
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

/**
 * Reads a fee run (one period's batch of invoices) again inside a transaction, checks its version, and applies `change`
 * to it.
 * @throws VersionMismatchError
 */
async function changeRun(
  { store, ifMatch }: { store: Store<"billing"> } & Pick<ManagedChange, "ifMatch">,
  { _id, buildingId }: RunDoc,
  change: (tx: Tx<"billing">, run: RunDoc) => Promise<RunDoc>,
): Promise<RunView> {
  return store.inTransaction(
    async (tx) => {
      const currentRun = await runs(tx).findOne({ _id });
      if (!currentRun) throw new NotFoundError("The run");
      checkVersion(currentRun, ifMatch);
      return viewRun(tx, await change(tx, currentRun));
    },
    // Shares a queue with the transactions that issue the building's invoices, so that this change waits for a batch
    // that this node is issuing.
    issuingGroup(buildingId),
  );
}

/**
 * Starts issuing the draft invoices of a fee run (one period's batch of invoices). It is idempotent, so concurrent
 * requests issue each invoice only once.
 */
export const issueRun = implement(
  "billing.issueRun",
  async ({ params, actor, store, ifMatch, call, now }) => {
    const storedRun = await findRun(store.db, params.id, actor);
    const building = storedRun.imported
      ? undefined
      : await loadBuildingContext({ call, db: store.db, now }, storedRun.buildingId);
    return changeRun({ store, ifMatch }, storedRun, async (tx, run) => {
      if (building) await checkDrafts(tx, run, building.occupancy);
      return beginIssuing(tx, run);
    });
  },
);

export const redraftRun = implement(
  "billing.redraftRun",
  async ({ params, actor, store, ifMatch, call, now }) => {
    const storedRun = await findRun(store.db, params.id, actor);
    if (storedRun.imported) throw new RunImportedError();
    const plan = await findPlan(store.db, storedRun.planId, actor);
    const chargingContext = await loadChargingContext(
      { call, db: store.db, now },
      plan,
      storedRun.period,
    );
    return changeRun({ store, ifMatch }, storedRun, (tx, run) =>
      redraft(tx, run, chargingContext),
    );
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
