/** Creates the outbox row that sends a dead letter again, only to the queue of its own consumer. */
import { textOf, timeOf } from "../amqp/body-text.ts";
import { metaOf } from "../amqp/message.ts";
import { HEADER, type QueueNames, queueNames } from "../amqp/names.ts";
import type { Version } from "../contracts/contract.ts";
import { ON_ARRIVAL, type OutboxRow } from "../outbox/row.ts";
import { newId } from "../util/values/ids.ts";
import { storedForm } from "./body.ts";
import type { DeadLetter } from "./dead-letter.ts";
import { type Readable, readable } from "./incoming.ts";
import type { Asked } from "./questions.ts";

export type ReplayOptions = Pick<Asked<"replay">, "newEventId" | "force">;

export interface Replay {
  row: OutboxRow;
  set: Pick<DeadLetter, "episode" | "replayedAs" | "body" | "bodyEncoding" | "bytes">;
}

/** Pure except for the new ids. The caller has already validated `content`. */
export function replayOf(
  letter: DeadLetter,
  content: Buffer,
  withNewId: boolean,
  queues: QueueNames = queueNames(),
): Replay {
  const envelope = readable(content) as Required<Readable>;
  const eventId = withNewId ? newId() : envelope.eventId;
  const body = withNewId ? JSON.stringify({ ...envelope, eventId }) : textOf(content);
  const episode = letter.episode + 1;
  const row: OutboxRow = {
    _id: newId(),
    eventId,
    eventType: envelope.eventType,
    version: envelope.version as Version,
    timestamp: timeOf(envelope.timestamp) as Date,
    body,
    // The original cause of the event is kept. The audit names the operator.
    meta: metaOf({ properties: letter.properties as never }),
    target: {
      queue: queues.main(letter.consumer),
      headers: { [HEADER.episode]: episode, [HEADER.deadLetter]: letter._id },
    },
    arrived: ON_ARRIVAL,
  };
  const replayedAs = withNewId ? [...letter.replayedAs, eventId] : letter.replayedAs;
  return {
    row,
    set: { episode, replayedAs, ...storedForm(Buffer.from(body)) },
  };
}
