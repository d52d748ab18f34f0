/** The updates that the relay writes into a row after its outcome. The simulation uses the same filters and updates. */
import type { Filter, UpdateFilter } from "mongodb";
import type { Outcome } from "../amqp/publisher.ts";
import type { OutboxRow } from "../outbox/row.ts";

export interface RowChange {
  filter: Filter<OutboxRow>;
  update: UpdateFilter<OutboxRow>;
}

/**
 * The row has been published and no longer waits for the sweep. If an operator has requested it again meanwhile, `waits` has
 * changed and the filter does not match, so that request is not lost.
 * @param waits the value that the row had when the relay read it
 */
export const nowPublished = (id: string, waits: Date): RowChange => ({
  filter: { _id: id, waits },
  update: { $unset: { waits: "", unroutable: "", refused: "" } },
});

/** For rows that were returned or refused by the broker, or can't be published. */
export function notPublished(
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
