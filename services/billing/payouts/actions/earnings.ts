import { Readable } from "node:stream";
import type { Db } from "mongodb";
import { implement } from "../../../../mixins/domain/implement.ts";
import type { Actor } from "../../../../mixins/kit/actor.ts";
import { sheetOf, sheetSums } from "../../../../mixins/kit/spreadsheet.ts";
import { findPage } from "../../../../mixins/mongo/find-page.ts";
import { type EarningDoc, viewEarning } from "../model.ts";
import { earnings } from "../repository.ts";
import { renderStatement } from "../statement.ts";

export const listEarnings = implement(
  "billing.listEarnings",
  ({ params, actor, store }) => {
    const { status } = params;
    const own = { providerUserId: actor.userId, ...(status !== undefined && { status }) };
    return findPage(earnings(store.db), own, params, viewEarning);
  },
);

const MAX_ROWS = 10_000;
/** The PDF is read by people, so its limit is lower. */
const MAX_PRINTED = 1_000;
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
function earnedIn(
  db: Db,
  { userId }: Actor,
  { from, to }: { from?: string; to?: string },
  most: number,
): Promise<EarningDoc[]> {
  const updatedAt = {
    ...(from !== undefined && { $gte: new Date(from) }),
    ...(to !== undefined && { $lt: new Date(to) }),
  };
  const own = {
    providerUserId: userId,
    ...(Object.keys(updatedAt).length > 0 && { updatedAt }),
  };
  return earnings(db).find(own).sort({ _id: -1 }).limit(most).toArray();
}

export const exportEarnings = implement(
  "billing.exportEarnings",
  async ({ params, actor, store }) => {
    const found = await earnedIn(store.db, actor, params, MAX_ROWS);
    const { acceptLanguage } = params;
    const rows = found.map(viewEarning).map((one) => {
      const { currency, amount, commission, net } = one;
      const sums = { amount, commission, net };
      return { ...one, ...sheetSums(currency, sums, acceptLanguage) };
    });
    return { csv: sheetOf(rows, COLUMNS, acceptLanguage) };
  },
);

export const printEarnings = implement("billing.printEarnings", async (context) => {
  const { params, actor, store, now, sendFile } = context;
  const { from, to, language = "en" } = params;
  const found = await earnedIn(store.db, actor, params, MAX_PRINTED);
  const span = {
    from: from === undefined ? null : new Date(from),
    to: to === undefined ? now : new Date(to),
  };
  const pdf = await renderStatement({ earnings: found, ...span, language });
  sendFile({ name: "earnings.pdf", type: "application/pdf", bytes: pdf.length });
  return Readable.from([pdf]);
});
