import { Readable } from "node:stream";
import type { Db } from "mongodb";
import { CHUNK_SIZE } from "#backbone/basics";
import type { Actor } from "#shared/actor";
import { implement } from "#shared/domain/implement";
import { findPage } from "#shared/mongo/find-page";
import { formatCsvAmounts, formatLargeCsv } from "#shared/text/spreadsheet";
import { inWorker } from "#shared/workers/pool";
import {
  type EarningDoc,
  MAX_CSV_EARNINGS,
  MAX_PDF_EARNINGS,
  viewEarning,
} from "../model.ts";
import { earnings } from "../repository.ts";
import type { renderStatement } from "../statement.ts";

export const listEarnings = implement(
  "billing.listEarnings",
  ({ params, actor, store }) => {
    const { status } = params;
    const filter = {
      providerUserId: actor.userId,
      ...(status !== undefined && { status }),
    };
    return findPage(earnings(store.db), filter, params, viewEarning);
  },
);

const COLUMNS = [
  "updatedAt",
  "title",
  "status",
  "amount",
  "commission",
  "net",
  "currency",
  "dueAt",
  "runId",
  "id",
  "overpaid",
];

/**
 * Loads up to `limit` of the caller's earnings in a period, newest first. `omitted` is the number of older earnings
 * beyond the limit.
 */
async function loadOwnEarnings(
  db: Db,
  { userId }: Actor,
  { from, to }: { from?: string; to?: string },
  limit: number,
): Promise<{ ownEarnings: EarningDoc[]; omitted: number }> {
  const updatedAt = {
    ...(from !== undefined && { $gte: new Date(from) }),
    ...(to !== undefined && { $lt: new Date(to) }),
  };
  const filter = {
    providerUserId: userId,
    ...(Object.keys(updatedAt).length > 0 && { updatedAt }),
  };
  const ownEarnings = await earnings(db)
    .find(filter)
    .sort({ _id: -1 })
    .limit(limit)
    .batchSize(CHUNK_SIZE)
    .toArray();
  const omittedCount =
    ownEarnings.length < limit
      ? 0
      : await earnings(db).countDocuments(filter, { skip: limit });
  return { ownEarnings, omitted: omittedCount };
}

export const exportEarnings = implement(
  "billing.exportEarnings",
  async ({ params, actor, store }) => {
    const { ownEarnings, omitted: omittedCount } = await loadOwnEarnings(
      store.db,
      actor,
      params,
      MAX_CSV_EARNINGS,
    );
    const { acceptLanguage } = params;
    const toRow = (earning: EarningDoc) => {
      const view = viewEarning(earning);
      const { currency, amount, commission, net, overpaid } = view;
      const sums = { amount, commission, net, ...(overpaid && { overpaid }) };
      return { ...view, ...formatCsvAmounts(currency, sums, acceptLanguage) };
    };
    return {
      csv: await formatLargeCsv(ownEarnings, COLUMNS, toRow, acceptLanguage),
      ...(omittedCount > 0 && { omitted: omittedCount }),
    };
  },
);

const render = inWorker<typeof renderStatement>(
  new URL("../statement.ts", import.meta.url),
  "renderStatement",
);

export const printEarnings = implement("billing.printEarnings", async (context) => {
  const { params, actor, store, now, sendFile } = context;
  const { from, to, language = "en" } = params;
  const { ownEarnings, omitted: omittedCount } = await loadOwnEarnings(
    store.db,
    actor,
    params,
    MAX_PDF_EARNINGS,
  );
  const span = {
    from: from === undefined ? null : new Date(from),
    to: to === undefined ? now : new Date(to),
  };
  const pdf = await render({
    earnings: ownEarnings,
    omitted: omittedCount,
    ...span,
    language,
  });
  sendFile({
    name: "earnings.pdf",
    type: "application/pdf",
    bytes: pdf.length,
    omitted: omittedCount,
  });
  return Readable.from([pdf]);
});
