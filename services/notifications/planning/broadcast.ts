/**
 * Notifies many people at once, such as everybody in a building. The event's handler only splits the recipients into
 * chunks, and schedules one job per chunk. Each job has its own transaction, so transactions don't grow with the
 * building, and chunks run in parallel. An interrupted chunk is repeated as a whole.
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
import { loadMembershipCheck } from "../directory/directory.ts";
import { buildNotificationKey } from "../model.ts";
import { notifications } from "../repository.ts";
import { isEmergency } from "../templates/templates.ts";
import { getDigestWindowStart } from "./gather.ts";
import { type Notice, notify } from "./notify.ts";

export const BROADCAST_JOB_KIND = "broadcast";
/** The number of recipients that one job notifies in one transaction. */
export const CHUNK_SIZE = 100;
/**
 * The weights of the job lanes (waiting lines) for broadcasts. Emergencies get eight times the share of other
 * broadcasts.
 */
export const BROADCAST_LANES = {
  "broadcast:emergency": 8,
  "broadcast:normal": 1,
} as const;

export interface BroadcastData {
  eventId: string;
  userIds: string[];
  /** The notification to create. The field keeps the name `news`, because stored jobs use it. */
  news: Notice;
}

export async function broadcast(
  tx: Tx<"notifications">,
  event: { eventId: string },
  userIds: readonly string[],
  notice: Notice,
): Promise<void> {
  const { eventId } = event;
  const actionTime = getDigestWindowStart(event);
  const lane = `broadcast:${isEmergency(notice.template) ? "emergency" : "normal"}`;
  const chunks = Array.from(
    { length: Math.ceil(userIds.length / CHUNK_SIZE) },
    (_, index) => userIds.slice(index * CHUNK_SIZE, (index + 1) * CHUNK_SIZE),
  );
  await tx.schedule(
    ...chunks.map((chunk, index) => {
      const data: BroadcastData = {
        eventId,
        userIds: [...chunk],
        news: {
          ...notice,
          toMany: true,
          ...(actionTime && { gatheredSince: actionTime }),
        },
      };
      return { kind: BROADCAST_JOB_KIND, key: `${eventId}/${index}`, data, lane };
    }),
  );
}

/**
 * Returns the pause before a retry, in milliseconds. It is shorter than usual, because the broadcast may be an
 * emergency.
 */
export const shortBackOff = (failures: number): number => backOff(failures, 250, 60_000);

/**
 * Returns the users who have already been notified of this announcement. An announcement to several buildings causes
 * one event per building, all with the same `batchId`, and a member of two buildings must be notified only once.
 */
async function findAlreadyNotified(
  tx: Tx<"notifications">,
  batchId: string | undefined,
  userIds: readonly string[],
): Promise<Set<string>> {
  if (batchId === undefined) return new Set();
  const keys = userIds.flatMap((userId) =>
    CHANNELS.map((channel) => buildNotificationKey(batchId, userId, channel)),
  );
  const docs = await notifications(tx)
    .find({ key: { $in: keys } }, { projection: { userId: 1 } })
    .toArray();
  return new Set(docs.map(({ userId }) => userId));
}

async function notifyChunk(
  tx: Tx<"notifications">,
  { eventId, userIds, news: notice }: BroadcastData,
): Promise<void> {
  const { buildingId } = notice;
  const isMember =
    buildingId === undefined
      ? () => true
      : await loadMembershipCheck(tx, userIds, [buildingId]);
  const notifiedIds = await findAlreadyNotified(tx, notice.batchId, userIds);
  const recipientIds = userIds.filter(
    (userId) =>
      !notifiedIds.has(userId) &&
      isMember(userId, buildingId ?? "", isEmergency(notice.template)),
  );
  await notify(tx, { eventId }, { ...notice, to: recipientIds });
}

/**
 * The maximum number of attempts to notify a chunk of recipients when duplicate-key errors occur. Such an error means
 * that another building's job has just notified one of the same people. The next attempt skips that person.
 */
const MAX_CONFLICT_ATTEMPTS = 20;

/**
 * Notifies a chunk of an announcement that goes to several buildings. Two buildings' jobs may notify the same person at
 * once, and one then fails with a duplicate key. That transaction is repeated immediately, instead of waiting for the
 * job's retry.
 */
async function notifyChunkWithRetries(
  store: BackgroundStore<"notifications">,
  data: BroadcastData,
): Promise<void> {
  for (let attempt = 1; ; attempt++)
    try {
      return await store.inTransaction((tx) => notifyChunk(tx, data));
    } catch (error) {
      if (!isDuplicateKey(error) || attempt === MAX_CONFLICT_ATTEMPTS) throw error;
    }
}

export const broadcastChunk: JobKind<"notifications", BroadcastData> = {
  kind: BROADCAST_JOB_KIND,
  async run({ data }, { store }): Promise<Settle<"notifications">> {
    if (data.news.batchId === undefined) return (tx) => notifyChunk(tx, data);
    // The notifications are committed before the job is marked as done. If the process dies in between, the job runs
    // again and skips the people who were already notified.
    await notifyChunkWithRetries(store, data);
    return async () => {};
  },
  ...untilDone,
  retryAfter: shortBackOff,
};
