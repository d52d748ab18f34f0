import { Readable } from "node:stream";
import type { Db } from "mongodb";
import { CHUNK_SIZE } from "#backbone/basics";
import type { Actor } from "#shared/actor";
import { implement } from "#shared/domain/implement";
import { findPage } from "#shared/mongo/find-page";
import { longSheetOf, sheetSums } from "#shared/text/spreadsheet";
import { inWorker } from "#shared/workers/pool";
import { type EarningDoc, MAX_PRINTED, MAX_ROWS, viewEarning } from "../model.ts";
import { earnings } from "../repository.ts";
import type { renderStatement } from "../statement.ts";

export const listEarnings = implement(
  "billing.listEarnings",
  ({ params, actor, store }) => {
    const { status } = params;
    const own = { providerUserId: actor.userId, ...(status !== undefined && { status }) };
    return findPage(earnings(store.db), own, params, viewEarning);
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
];

/** The caller's earnings, newest first. */
async function earnedIn(
  db: Db,
  { userId }: Actor,
  { from, to }: { from?: string; to?: string },
  most: number,
): Promise<{ found: EarningDoc[]; omitted: number }> {
  const updatedAt = {
    ...(from !== undefined && { $gte: new Date(from) }),
    ...(to !== undefined && { $lt: new Date(to) }),
  };
  const own = {
    providerUserId: userId,
    ...(Object.keys(updatedAt).length > 0 && { updatedAt }),
  };
  const found = await earnings(db)
    .find(own)
    .sort({ _id: -1 })
    .limit(most)
    .batchSize(CHUNK_SIZE)
    .toArray();
  const omitted =
    found.length < most ? 0 : await earnings(db).countDocuments(own, { skip: most });
  return { found, omitted };
}

export const exportEarnings = implement(
  "billing.exportEarnings",
  async ({ params, actor, store }) => {
    const { found, omitted } = await earnedIn(store.db, actor, params, MAX_ROWS);
    const { acceptLanguage } = params;
    const rowOf = (earning: EarningDoc) => {
      const one = viewEarning(earning);
      const { currency, amount, commission, net } = one;
      const sums = { amount, commission, net };
      return { ...one, ...sheetSums(currency, sums, acceptLanguage) };
    };
    return {
      csv: await longSheetOf(found, COLUMNS, rowOf, acceptLanguage),
      ...(omitted > 0 && { omitted }),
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
  const { found, omitted } = await earnedIn(store.db, actor, params, MAX_PRINTED);
  const span = {
    from: from === undefined ? null : new Date(from),
    to: to === undefined ? now : new Date(to),
  };
  const pdf = await render({ earnings: found, omitted, ...span, language });
  sendFile({ name: "earnings.pdf", type: "application/pdf", bytes: pdf.length, omitted });
  return Readable.from([pdf]);
});
