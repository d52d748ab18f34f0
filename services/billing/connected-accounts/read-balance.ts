/** Reads the history of an account at the provider, a page in each run: daily, and after a webhook about a payout. */
import type { JobKind, NewJob, Settle, Tx } from "#backbone";
import { DAY_MS, earlier, HOUR_MS, later } from "#backbone/basics";
import { PROVIDER_LANE } from "../card-payments/look.ts";
import type { Purse } from "../card-payments/model.ts";
import { payments } from "../card-payments/repository.ts";
import { untilRefused } from "../card-payments/retries.ts";
import { payoutJob } from "./book-payout.ts";
import { type HistoryDoc, keyOf } from "./model.ts";
import { bookMovements } from "./movements.ts";
import { connected, histories } from "./repository.ts";

const KIND = "read-balance";
/** Readings overlap by this much, since clocks differ and a provider may list a movement late. */
const OVERLAP_MS = HOUR_MS;
/** After this long without a movement, even a monthly payout has been made. The next payment starts the reading again. */
const QUIET_MS = 45 * DAY_MS;

interface Data {
  purse: Purse;
  /** Both are set from the second page on. `upTo`: the time up to which this reading will have booked everything. */
  after?: string;
  upTo?: Date;
}

const readAt = (
  dueAt: Date,
  { purse: { name, account }, ...page }: Data,
): NewJob<Data> => ({
  kind: KIND,
  key: keyOf({ name, account }),
  lane: PROVIDER_LANE,
  dueAt,
  data: { purse: { name, ...(account && { account }) }, ...page },
  cause: { actorId: "system:billing" },
});

/** undefined for an account that holds no money of a building. */
async function beginningOf(tx: Tx<"billing">, { name, account: ref }: Purse) {
  if (ref !== undefined) {
    const account = await connected(tx).findOne({
      ref,
      provider: name,
      kind: "building",
    });
    return account
      ? { buildingId: account._id, createdAt: account.createdAt }
      : undefined;
  }
  const own = { "provider.account": null, "provider.name": name };
  return (await payments(tx).findOne(own, { sort: { _id: 1 } })) ?? undefined;
}

async function watch(tx: Tx<"billing">, purse: Purse, dueAt: Date): Promise<boolean> {
  const first = await beginningOf(tx, purse);
  if (!first) return false;
  await histories(tx).updateOne(
    { _id: keyOf(purse) },
    {
      $set: { isWatched: true, movedAt: tx.now },
      $setOnInsert: {
        buildingId: first.buildingId,
        since: earlier(first.createdAt, OVERLAP_MS),
      },
    },
    { upsert: true },
  );
  await tx.reschedule(readAt(dueAt, { purse }));
  return true;
}

/** Starts the daily reading. If that runs already, nothing is written, so payments don't contend. */
export async function watchBalance(tx: Tx<"billing">, purse: Purse): Promise<void> {
  const history = await histories(tx).findOne({ _id: keyOf(purse) });
  if (!history?.isWatched) await watch(tx, purse, later(tx.now, DAY_MS));
}

/** @returns whether the account holds money of a building */
export const noticeBalance = (tx: Tx<"billing">, purse: Purse): Promise<boolean> =>
  watch(tx, purse, tx.now);

const change = async (
  tx: Tx<"billing">,
  purse: Purse,
  fields: Partial<HistoryDoc>,
): Promise<void> => {
  await histories(tx).updateOne({ _id: keyOf(purse) }, { $set: fields });
};

export const readBalance: JobKind<"billing", Data> = {
  kind: KIND,
  run: async ({ data }, { store, deps }): Promise<Settle<"billing">> => {
    const { purse, after, upTo: asked = deps.clock() } = data;
    const history = await histories(store.db).findOne({ _id: keyOf(purse) });
    if (!history) return async () => {};
    const { buildingId, since } = history;
    const { items, next } = await deps
      .providerOf(purse.name)
      .movements({ account: purse.account, of: { since }, after });
    // A payout whose items the provider is still listing is left to the next reading.
    const isEarly = ({ payout }: (typeof items)[number]) =>
      purse.account === undefined && payout?.items === "coming";
    const upTo = new Date(
      Math.min(+asked, ...items.filter(isEarly).map(({ at }) => +at)),
    );
    const movedAt = new Date(Math.max(+history.movedAt, ...items.map(({ at }) => +at)));
    return async (tx) => {
      await bookMovements(tx, purse, buildingId, items);
      await tx.schedule(
        ...items.flatMap((one) =>
          isEarly(one) ? [] : payoutJob(purse, buildingId, one),
        ),
      );
      if (next !== undefined) {
        await change(tx, purse, { movedAt });
        return tx.reschedule(readAt(tx.now, { purse, after: next, upTo }));
      }
      const isWatched = later(movedAt, QUIET_MS) > tx.now;
      await change(tx, purse, { movedAt, isWatched, since: earlier(upTo, OVERLAP_MS) });
      if (isWatched) await tx.reschedule(readAt(later(tx.now, DAY_MS), { purse }));
    };
  },
  retryAfter: untilRefused.retryAfter,
  giveUp:
    ({ data }) =>
    (tx) =>
      change(tx, data.purse, { isWatched: false }),
};
