/** Outbox rows as `inTransaction` writes them, about 700 bytes each. */

import { newId } from "#backbone/basics";
import type { Version } from "#shared/contract";
import { type OutgoingMessage, toAmqpMessage } from "../../../mixins/amqp/message.ts";
import { ON_ARRIVAL, type OutboxRow } from "../../../mixins/outbox/row.ts";

export interface RowOptions {
  eventType?: string;
  /** Foreign rows lack a field that our relay's change stream filters on, so the relay does not see them. */
  isForeign?: boolean;
  version?: Version;
  payload?: (n: number) => object;
}

const BLOB = "x".repeat(520);

const padded = (n: number): object => ({ n, blob: BLOB });

export function outboxRows(
  count: number,
  {
    eventType = "ticket.created",
    isForeign = false,
    version = "v1",
    payload = padded,
  }: RowOptions = {},
): OutboxRow[] {
  const timestamp = new Date();
  return Array.from({ length: count }, (_, n) => {
    const eventId = newId();
    const head = { eventId, version, eventType, timestamp };
    return {
      _id: eventId,
      ...(!isForeign && { eventId }),
      eventType,
      version,
      timestamp,
      body: JSON.stringify({ ...head, payload: payload(n) }),
      meta: {
        producer: "tickets",
        correlationId: eventId,
        actorId: "system:bench",
        aggregateId: String(n),
      },
      arrived: ON_ARRIVAL,
    } as OutboxRow;
  });
}

/** The message of a row that was inserted as a foreign one. */
export const foreignMessage = (row: OutboxRow): OutgoingMessage =>
  toAmqpMessage({ ...row, eventId: row._id });
