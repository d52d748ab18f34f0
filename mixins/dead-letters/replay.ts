/**
 * Replays a dead letter through the outbox. The event goes only to the queue of the consumer that failed to handle it.
 */
import { decodeBodyText, parseTimestamp } from "../base/amqp/body-text.ts";
import { readEventMeta } from "../base/amqp/message.ts";
import { HEADER } from "../base/amqp/names.ts";
import type { Version } from "../base/contracts/contract.ts";
import { newId } from "../base/util/values/ids.ts";
import { type OutboxRow, SET_BY_SERVER } from "../outbox/row.ts";
import type { Tx } from "../outbox/tx.ts";
import type { Archive } from "./archive-batch.ts";
import { loadContent, toStoredBody } from "./body.ts";
import type { Change } from "./change.ts";
import type { DeadLetter } from "./dead-letter.ts";
import { checkReplay, type ReplayOptions } from "./dry-run.ts";
import { type PartialEnvelope, parseEnvelopeFields } from "./incoming.ts";

/**
 * Enqueues the outbox row that sends the event again, and returns the change to the dead letter, which the caller must
 * store.
 * @throws the errors of `decideReplay` if the replay is not allowed
 */
export async function prepareReplay(
  archive: Archive,
  deadLetter: DeadLetter,
  tx: Pick<Tx, "enqueue">,
  options: ReplayOptions,
): Promise<Change> {
  const content = await loadContent(archive.db, deadLetter);
  const status = checkReplay(archive, deadLetter, content, options);
  const withNewId = options.newEventId;
  const queue = archive.backbone.settings.queues.main(deadLetter.consumer);
  const envelope = parseEnvelopeFields(content) as Required<PartialEnvelope>;
  const eventId = withNewId ? newId() : envelope.eventId;
  const body = withNewId
    ? JSON.stringify({ ...envelope, eventId })
    : decodeBodyText(content);
  const episode = deadLetter.episode + 1;
  const row: OutboxRow = {
    _id: newId(),
    eventId,
    eventType: envelope.eventType,
    version: envelope.version as Version,
    timestamp: parseTimestamp(envelope.timestamp) as Date,
    body,
    // The replay keeps the event's original actor and correlation id. The operator is recorded only in the audit log.
    meta: readEventMeta({ properties: deadLetter.properties as never }),
    target: {
      queue,
      headers: { [HEADER.episode]: episode, [HEADER.deadLetter]: deadLetter._id },
    },
    arrived: SET_BY_SERVER,
  };
  tx.enqueue(row);
  const replayedAs = withNewId
    ? [...deadLetter.replayedAs, eventId]
    : deadLetter.replayedAs;
  const forcedDetail = options.force && { forced: true };
  return {
    set: { episode, replayedAs, ...toStoredBody(Buffer.from(body)), status },
    step: "replayed",
    detail: { outboxId: row._id, eventId, queue, episode, ...forcedDetail },
  };
}
