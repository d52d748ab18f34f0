import { Readable } from "node:stream";
import type { Db } from "mongodb";
import { NotFoundError } from "#backbone/basics";
import { type Actor, isManagerOf } from "#shared/actor";
import { implement } from "#shared/domain/implement";
import { findPage } from "#shared/mongo/find-page";
import { sheetOf, sheetSums } from "#shared/text/spreadsheet";
import { painOf } from "../pain.ts";
import { runs } from "../repository.ts";
import { type RunDoc, viewRun } from "../run.ts";

/** @throws NotFoundError, also if the actor doesn't manage the building */
async function findRun(db: Db, _id: string, actor: Actor): Promise<RunDoc> {
  const run = await runs(db).findOne({ _id });
  if (!run || !isManagerOf(actor, run.buildingId))
    throw new NotFoundError("The payout run");
  return run;
}

export const listPayoutRuns = implement(
  "billing.listPayoutRuns",
  async ({ params, actor, store }) => {
    const { id: buildingId } = params;
    if (!isManagerOf(actor, buildingId)) throw new NotFoundError("The building");
    return findPage(runs(store.db), { buildingId }, params, viewRun);
  },
);

export const getPayoutRun = implement(
  "billing.getPayoutRun",
  async ({ params, actor, store }) => viewRun(await findRun(store.db, params.id, actor)),
);

export const getPayoutRunXml = implement(
  "billing.getPayoutRunXml",
  async ({ params, actor, store, sendFile }) => {
    const file = Buffer.from(painOf(await findRun(store.db, params.id, actor)));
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
    const { payouts, currency } = viewRun(await findRun(store.db, params.id, actor));
    const columns = ["holder", "iban", "amount", "currency", "jobs", "providerId"];
    const { acceptLanguage } = params;
    const rows = payouts.map(({ amount, ...one }) => ({
      ...one,
      ...sheetSums(currency, { amount }, acceptLanguage),
      currency,
    }));
    return { csv: sheetOf(rows, columns, acceptLanguage) };
  },
);
