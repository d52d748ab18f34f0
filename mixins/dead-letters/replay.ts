/** Creates the outbox row that sends a dead letter again, only to the queue of its own consumer. */
import { decodeBodyText, parseTimestamp } from "../amqp/body-text.ts";
import { readEventMeta } from "../amqp/message.ts";
import { HEADER } from "../amqp/names.ts";
import type { Version } from "../contracts/contract.ts";
import { ON_ARRIVAL, type OutboxRow } from "../outbox/row.ts";
import type { Tx } from "../outbox/tx.ts";
import { newId } from "../util/values/ids.ts";
import type { Archive } from "./archive-batch.ts";
import { contentOf, storedForm } from "./body.ts";
import type { Change } from "./change.ts";
import type { DeadLetter } from "./dead-letter.ts";
import { decideOn, type ReplayOptions } from "./dry-run.ts";
import { type Readable, readable } from "./incoming.ts";

/** @throws DeadLetterStateError, NotReplayableError, InboxExpiredError */
export async function replayed(
  archive: Archive,
  letter: DeadLetter,
  tx: Pick<Tx, "enqueue">,
  options: ReplayOptions,
): Promise<Change> {
  const content = await contentOf(archive.db, letter);
  const status = decideOn(archive, letter, content, options);
  const withNewId = options.newEventId;
  const queue = archive.backbone.settings.queues.main(letter.consumer);
  const envelope = readable(content) as Required<Readable>;
  const eventId = withNewId ? newId() : envelope.eventId;
  const body = withNewId
    ? JSON.stringify({ ...envelope, eventId })
    : decodeBodyText(content);
  const episode = letter.episode + 1;
  const row: OutboxRow = {
    _id: newId(),
    eventId,
    eventType: envelope.eventType,
    version: envelope.version as Version,
    timestamp: parseTimestamp(envelope.timestamp) as Date,
    body,
    // The original cause of the event is kept. The audit names the operator.
    meta: readEventMeta({ properties: letter.properties as never }),
    target: {
      queue,
      headers: { [HEADER.episode]: episode, [HEADER.deadLetter]: letter._id },
    },
    arrived: ON_ARRIVAL,
  };
  tx.enqueue(row);
  const replayedAs = withNewId ? [...letter.replayedAs, eventId] : letter.replayedAs;
  const forced = options.force && { forced: true };
  return {
    set: { episode, replayedAs, ...storedForm(Buffer.from(body)), status },
    step: "replayed",
    detail: { outboxId: row._id, eventId, queue, episode, ...forced },
  };
}
