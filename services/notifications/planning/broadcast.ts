/**
 * Notifications for everybody in a building. The event's transaction stores the recipients in portions, each with its
 * own job and transaction. Therefore transactions do not grow with the building, portions run in parallel, and an
 * interrupted one is repeated completely.
 */
import {
  type BackgroundStore,
  type JobKind,
  type Settle,
  type Tx,
  untilDone,
} from "#backbone";
import { backOff } from "#backbone/basics";
import { isDuplicateKey } from "#backbone/support";
import { CHANNELS } from "../channels/schemas.ts";
import { belonging } from "../directory/directory.ts";
import { notificationKey } from "../model.ts";
import { notifications } from "../repository.ts";
import { isEmergency } from "../templates/templates.ts";
import { gatheredSince } from "./gather.ts";
import { type Notice, notify } from "./notify.ts";

export const BROADCAST = "broadcast";
/** Number of people per transaction. */
export const PORTION = 100;
/** Emergencies first. */
export const BROADCAST_LANES = {
  "broadcast:emergency": 8,
  "broadcast:normal": 1,
} as const;

export interface BroadcastData {
  eventId: string;
  userIds: string[];
  /** Stored jobs have this field name. */
  news: Notice;
}

export async function broadcast(
  tx: Tx<"notifications">,
  event: { eventId: string },
  userIds: readonly string[],
  notice: Notice,
): Promise<void> {
  const { eventId } = event;
  const since = gatheredSince(event);
  const lane = `broadcast:${isEmergency(notice.template) ? "emergency" : "normal"}`;
  const portions = Array.from(
    { length: Math.ceil(userIds.length / PORTION) },
    (_, index) => userIds.slice(index * PORTION, (index + 1) * PORTION),
  );
  await tx.schedule(
    ...portions.map((portion, index) => {
      const data: BroadcastData = {
        eventId,
        userIds: [...portion],
        news: { ...notice, toMany: true, ...(since && { gatheredSince: since }) },
      };
      return { kind: BROADCAST, key: `${eventId}/${index}`, data, lane };
    }),
  );
}

/** Shorter pauses than usual, because it may be an emergency. */
export const soon = (failures: number): number => backOff(failures, 250, 60_000);

/** People who were notified by another event of the batch, because they belong to several buildings. */
async function toldOf(
  tx: Tx<"notifications">,
  batchId: string | undefined,
  userIds: readonly string[],
): Promise<Set<string>> {
  if (batchId === undefined) return new Set();
  const keys = userIds.flatMap((userId) =>
    CHANNELS.map((channel) => notificationKey(batchId, userId, channel)),
  );
  const found = await notifications(tx)
    .find({ key: { $in: keys } }, { projection: { userId: 1 } })
    .toArray();
  return new Set(found.map(({ userId }) => userId));
}

async function tell(
  tx: Tx<"notifications">,
  { eventId, userIds, news: notice }: BroadcastData,
): Promise<void> {
  const { buildingId } = notice;
  const belongs =
    buildingId === undefined ? () => true : await belonging(tx, userIds, [buildingId]);
  const told = await toldOf(tx, notice.batchId, userIds);
  const there = userIds.filter(
    (userId) =>
      !told.has(userId) &&
      belongs(userId, buildingId ?? "", isEmergency(notice.template)),
  );
  await notify(tx, { eventId }, { ...notice, to: there });
}

/** After every failed attempt, another building of the batch has notified somebody. */
const TRIES = 20;

/** The buildings of a batch may notify the same person at the same moment. The later one must not wait for a retry. */
async function tellInBatch(
  store: BackgroundStore<"notifications">,
  data: BroadcastData,
): Promise<void> {
  for (let attempt = 1; ; attempt++)
    try {
      return await store.inTransaction((tx) => tell(tx, data));
    } catch (error) {
      if (!isDuplicateKey(error) || attempt === TRIES) throw error;
    }
}

export const tellPortion: JobKind<"notifications", BroadcastData> = {
  kind: BROADCAST,
  async run({ data }, { store }): Promise<Settle<"notifications">> {
    if (data.news.batchId === undefined) return (tx) => tell(tx, data);
    // If the process dies now, the next run skips those who have been notified.
    await tellInBatch(store, data);
    return async () => {};
  },
  ...untilDone,
  retryAfter: soon,
};
