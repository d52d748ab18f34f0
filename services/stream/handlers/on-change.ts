import type { BatchHandler, HandlersOf } from "#backbone";
import { buildRecord } from "#backbone/basics";
import { buildSecondErasureJob } from "#backbone/support";
import { STREAMED_EVENTS } from "../contract.ts";
import { type StreamedEventName, toEntry } from "../model.ts";
import { addEntries, forgetPerson } from "../repository.ts";

/**
 * Stores a stream entry for each event. All event types except `user.deleted` share this batch handler, so that events
 * which arrive together get their positions with one update of the counter.
 */
const addToStream: BatchHandler<StreamedEventName, "stream"> = {
  lingerMs: 100,
  interactive: true,
  pure: true,
  async handleAll(deliveries, { deps }) {
    const newEntries = deliveries.flatMap(({ event }) => toEntry(event) ?? []);
    if (newEntries.length === 0) return;
    const [{ tx }] = deliveries;
    await addEntries(tx, newEntries);
    tx.afterCommit(deps.notifyGateways);
  },
};

export const onChange = {
  ...buildRecord(STREAMED_EVENTS, () => addToStream),
  "notification.sent": { ...addToStream, when: ({ channel }) => channel === "in_app" },
  "resident.verified": addToStream,
  "resident.unverified": addToStream,
  "user.role_changed": addToStream,
  "user.deleted": async (event, tx, { deps }) => {
    const { userId } = event.payload;
    await forgetPerson(tx, userId);
    await tx.schedule(buildSecondErasureJob(userId, tx.now));
    await addEntries(
      tx,
      [toEntry(event)].flatMap((entry) => entry ?? []),
    );
    tx.afterCommit(deps.notifyGateways);
  },
} satisfies HandlersOf<"stream">;
