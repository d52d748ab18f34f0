/**
 * Builds the updates that the relay applies to an outbox row after trying to publish it. The simulation tests use the
 * same updates.
 */
import type { Filter, UpdateFilter } from "mongodb";
import type { Outcome } from "../base/amqp/publisher.ts";
import type { OutboxRow } from "../outbox/row.ts";

export interface RowChange {
  filter: Filter<OutboxRow>;
  update: UpdateFilter<OutboxRow>;
}

/**
 * Builds the update that removes the retry marks from a row that has now been published. The row's field `waits` says
 * since when it has been waiting to be sent again. If an operator has asked to republish the row in the meantime,
 * `waits` has changed and the filter does not match, so that request is not lost.
 * @param waitingSince the value of `waits` when the relay read the row
 */
export const buildPublishedUpdate = (id: string, waitingSince: Date): RowChange => ({
  filter: { _id: id, waits: waitingSince },
  update: { $unset: { waits: "", unroutable: "", refused: "" } },
});

/**
 * Builds the update that stores why a row was not published: RabbitMQ returned or refused it, or it can't be sent at
 * all.
 */
export function buildUnpublishedUpdate(
  id: string,
  outcome: Exclude<Outcome, { kind: "routed" }>,
  now: Date,
): RowChange {
  return {
    filter: { _id: id },
    update: toUpdate(outcome, now) as UpdateFilter<OutboxRow>,
  };
}

function toUpdate(outcome: Exclude<Outcome, { kind: "routed" }>, now: Date): object {
  switch (outcome.kind) {
    case "failed":
      return {
        $set: { failed: { at: now, reason: outcome.reason } },
        $unset: { waits: "", refused: "" },
      };
    case "unroutable":
      return {
        $set: { "unroutable.lastTriedAt": now },
        $min: { "unroutable.since": now, waits: now },
        $inc: { "unroutable.count": 1 },
        $unset: { refused: "" },
      };
    case "refused":
      return {
        $set: { "refused.routingKey": outcome.routingKey, "refused.lastTriedAt": now },
        $min: { waits: now },
        $inc: { "refused.count": 1 },
        $unset: { unroutable: "" },
      };
  }
}
