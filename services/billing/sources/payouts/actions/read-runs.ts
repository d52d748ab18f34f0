import { Readable } from "node:stream";
import type { Db } from "mongodb";
import { NotFoundError } from "#backbone/basics";
import { type Actor, isManagerOf } from "#shared/actor";
import { implement } from "#shared/domain/implement";
import { findPage } from "#shared/mongo/find-page";
import { readSnapshot } from "#shared/mongo/read-snapshot";
import { formatCsv, formatCsvAmounts } from "#shared/text/spreadsheet";
import { toLocalDay } from "../../../books/ledger/calendar.ts";
import { readCalendar } from "../../../books/ledger/periods.ts";
import type { ProviderTransferDoc } from "../../connected-accounts/model.ts";
import { providerTransfers } from "../../connected-accounts/repository.ts";
import { payoutRuns } from "../repository.ts";
import { type PayoutRunDoc, viewPayoutRun } from "../run.ts";
import { renderSepaTransferFile } from "../sepa-file.ts";

/**
 * Loads a payout run of a building that the actor manages.
 * @throws NotFoundError if the run doesn't exist, or the actor doesn't manage its building
 */
async function findPayoutRun(db: Db, _id: string, actor: Actor): Promise<PayoutRunDoc> {
  const payoutRun = await payoutRuns(db).findOne({ _id });
  if (!payoutRun || !isManagerOf(actor, payoutRun.buildingId))
    throw new NotFoundError("The payout run");
  return payoutRun;
}

const loadUnsentTransfers = (
  db: Db,
  buildingId: string,
): Promise<ProviderTransferDoc[]> =>
  providerTransfers(db)
    .find({ buildingId, status: { $in: ["pending", "failed"] } })
    .toArray();

const createRunViewer =
  (unsentTransfers: readonly ProviderTransferDoc[]) => (payoutRun: PayoutRunDoc) =>
    viewPayoutRun(
      payoutRun,
      unsentTransfers.filter(({ runId }) => runId === payoutRun._id),
    );

export const listPayoutRuns = implement(
  "billing.listPayoutRuns",
  async ({ params, actor, store }) => {
    const { id: buildingId } = params;
    if (!isManagerOf(actor, buildingId)) throw new NotFoundError("The building");
    return readSnapshot(store.db, async (db) =>
      findPage(
        payoutRuns(db),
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
    const payoutRun = await findPayoutRun(store.db, params.id, actor);
    return createRunViewer(await loadUnsentTransfers(store.db, payoutRun.buildingId))(
      payoutRun,
    );
  },
);

export const getPayoutRunXml = implement(
  "billing.getPayoutRunXml",
  async ({ params, actor, store, now, sendFile }) => {
    const payoutRun = await findPayoutRun(store.db, params.id, actor);
    const { timeZone } = await readCalendar(store.db, payoutRun.buildingId);
    const file = Buffer.from(
      renderSepaTransferFile(payoutRun, toLocalDay(now, timeZone)),
    );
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
    const { payouts, currency } = viewPayoutRun(
      await findPayoutRun(store.db, params.id, actor),
      [],
    );
    const columns = ["holder", "iban", "amount", "currency", "jobs", "providerId"];
    // Only a run that leaves a payout out of its SEPA file has this column, so the file of any other run never changes.
    if (payouts.some(({ isByHand }) => isByHand)) columns.push("isByHand");
    const { acceptLanguage } = params;
    const rows = payouts.map(({ amount, isByHand = false, ...payout }) => ({
      ...payout,
      isByHand: String(isByHand),
      ...formatCsvAmounts(currency, { amount }, acceptLanguage),
      currency,
    }));
    return { csv: formatCsv(rows, columns, acceptLanguage) };
  },
);
