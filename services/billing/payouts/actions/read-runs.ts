import { Readable } from "node:stream";
import type { Db } from "mongodb";
import { NotFoundError } from "#backbone/basics";
import { type Actor, isManagerOf } from "#shared/actor";
import { implement } from "#shared/domain/implement";
import { findPage } from "#shared/mongo/find-page";
import { readSnapshot } from "#shared/mongo/read-snapshot";
import { formatCsvAmounts, sheetOf } from "#shared/text/spreadsheet";
import type { ProviderTransferDoc } from "../../connected-accounts/model.ts";
import { providerTransfers } from "../../connected-accounts/repository.ts";
import { toLocalDay } from "../../ledger/calendar.ts";
import { readCalendar } from "../../ledger/periods.ts";
import { runs } from "../repository.ts";
import { type RunDoc, viewRun } from "../run.ts";
import { renderSepaTransferFile } from "../sepa-file.ts";

/**
 * Loads a payout run of a building that the actor manages.
 * @throws NotFoundError if the run doesn't exist, or the actor doesn't manage its building
 */
async function findRun(db: Db, _id: string, actor: Actor): Promise<RunDoc> {
  const run = await runs(db).findOne({ _id });
  if (!run || !isManagerOf(actor, run.buildingId))
    throw new NotFoundError("The payout run");
  return run;
}

const loadUnsentTransfers = (
  db: Db,
  buildingId: string,
): Promise<ProviderTransferDoc[]> =>
  providerTransfers(db)
    .find({ buildingId, status: { $in: ["pending", "failed"] } })
    .toArray();

const createRunViewer =
  (unsentTransfers: readonly ProviderTransferDoc[]) => (run: RunDoc) =>
    viewRun(
      run,
      unsentTransfers.filter(({ runId }) => runId === run._id),
    );

export const listPayoutRuns = implement(
  "billing.listPayoutRuns",
  async ({ params, actor, store }) => {
    const { id: buildingId } = params;
    if (!isManagerOf(actor, buildingId)) throw new NotFoundError("The building");
    return readSnapshot(store.db, async (db) =>
      findPage(
        runs(db),
        { buildingId },
        params,
        createRunViewer(await loadUnsentTransfers(db, buildingId)),
      ),
    );
  },
);

export const getPayoutRun = implement(
  "billing.getPayoutRun",
  async ({ params, actor, store }) => {
    const run = await findRun(store.db, params.id, actor);
    return createRunViewer(await loadUnsentTransfers(store.db, run.buildingId))(run);
  },
);

export const getPayoutRunXml = implement(
  "billing.getPayoutRunXml",
  async ({ params, actor, store, now, sendFile }) => {
    const run = await findRun(store.db, params.id, actor);
    const { timeZone } = await readCalendar(store.db, run.buildingId);
    const file = Buffer.from(renderSepaTransferFile(run, toLocalDay(now, timeZone)));
    sendFile({
      name: `payouts-${params.id}.xml`,
      type: "application/xml",
      bytes: file.length,
    });
    return Readable.from([file]);
  },
);

export const getPayoutRunCsv = implement(
  "billing.getPayoutRunCsv",
  async ({ params, actor, store }) => {
    const { payouts, currency } = viewRun(await findRun(store.db, params.id, actor), []);
    const columns = ["holder", "iban", "amount", "currency", "jobs", "providerId"];
    const { acceptLanguage } = params;
    const rows = payouts.map(({ amount, ...payout }) => ({
      ...payout,
      ...formatCsvAmounts(currency, { amount }, acceptLanguage),
      currency,
    }));
    return { csv: sheetOf(rows, columns, acceptLanguage) };
  },
);
