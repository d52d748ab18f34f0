import type { BatchHandler, HandlersOf } from "#backbone";
import { buildRecord } from "#backbone/basics";
import { buildSecondErasureJob } from "#backbone/support";
import { CHANGES } from "../contract.ts";
import { entryOf, type Streamed } from "../model.ts";
import { addEntries, forgetPerson } from "../repository.ts";

/** A single handler, so that events that arrive together get their positions in one step. */
const add: BatchHandler<Streamed, "stream"> = {
  lingerMs: 100,
  interactive: true,
  pure: true,
  async handleAll(arrivals, { deps }) {
    const added = arrivals.flatMap(({ event }) => entryOf(event) ?? []);
    if (added.length === 0) return;
    const [{ tx }] = arrivals;
    await addEntries(tx, added);
    tx.afterCommit(deps.tellGateways);
  },
};

export const onChange = {
  ...buildRecord(CHANGES, () => add),
  "notification.sent": { ...add, when: ({ channel }) => channel === "in_app" },
  "resident.verified": add,
  "resident.unverified": add,
  "user.role_changed": add,
  "user.deleted": async (event, tx, { deps }) => {
    const { userId } = event.payload;
    await forgetPerson(tx, userId);
    await tx.schedule(buildSecondErasureJob(userId, tx.now));
    await addEntries(
      tx,
      [entryOf(event)].flatMap((entry) => entry ?? []),
    );
    tx.afterCommit(deps.tellGateways);
  },
} satisfies HandlersOf<"stream">;
