/**
 * Creates outbox rows for the benchmarks, in the form in which the library stores them. By default, a row has about 700
 * bytes.
 */

import { newId } from "#backbone/basics";
import type { Version } from "#shared/contract";
import {
  type OutgoingMessage,
  toAmqpMessage,
} from "../../../../mixins/base/amqp/message.ts";
import { type OutboxRow, SET_BY_SERVER } from "../../../../mixins/outbox/row.ts";

export interface RowOptions {
  eventType?: string;
  /**
   * Set it for rows that another publisher will read. They get no `eventId` field, so the filter of our relay's change
   * stream ignores them.
   */
  isForeign?: boolean;
  version?: Version;
  payload?: (n: number) => object;
}

const PADDING = "x".repeat(520);

const createPaddedPayload = (n: number): object => ({ n, blob: PADDING });

export function createOutboxRows(
  count: number,
  {
    eventType = "ticket.created",
    isForeign = false,
    version = "v1",
    payload = createPaddedPayload,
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
      arrived: SET_BY_SERVER,
    } as OutboxRow;
  });
}

/**
 * Returns the RabbitMQ message for a row that was created with `isForeign`. Such a row has no `eventId`, so its `_id`
 * is used instead.
 */
export const foreignRowToMessage = (row: OutboxRow): OutgoingMessage =>
  toAmqpMessage({ ...row, eventId: row._id });
