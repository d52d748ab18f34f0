/**
 * A row of a service's `outbox`: an event or a replay to publish. Normally nobody changes it; that it was published is
 * said by a receipt (`receipts.ts`).
 */
import { type Filter, Timestamp } from "mongodb";
import { type EventMeta, MAX_PAYLOAD_BYTES } from "../amqp/envelope.ts";
import type { SendableRow } from "../amqp/message.ts";
import type { Version } from "../contracts/contract.ts";
import { findPersonId } from "../contracts/personal.ts";
import type { Registry } from "../contracts/registry.ts";
import { newId } from "../util/values/ids.ts";
import { ContractViolatedError, NotOwnerError, PayloadTooLargeError } from "./errors.ts";
import { checkPublishOptions, type PublishOptions } from "./publish-options.ts";

export const OUTBOX = "outbox";

export interface OutboxRow extends SendableRow {
  /** For an event, this is the `eventId`. A replay has its own id. */
  _id: string;
  version: Version;
  /** The cluster's time when it was inserted, set by MongoDB. It orders rows without relying on the nodes' clocks. */
  arrived: Timestamp;
  /** When the row began to wait for the sweep: no queue was bound for it, one refused it, or an operator requested it again. */
  waits?: Date;
  /** There was no queue for it at the last attempt. The sweep tries again. */
  unroutable?: { since: Date; lastTriedAt: Date; count: number };
  /** See `PublishOptions`. */
  optional?: true;
  /** A queue did not take it at the last attempt; other queues may have it. The sweep tries again. */
  refused?: { routingKey: string; lastTriedAt: Date; count: number };
  /** It can't be published; shown to operators. */
  failed?: { at: Date; reason: string };
  /** Discarded by an operator, with a reason. It can still be sent again. */
  discarded?: { at: Date; by: string; reason: string };
  /** An operator has requested it again, after it was published or had failed. */
  republish?: { at: Date; by: string };
  /** The person whose data are in the payload, if the contract declares one. Indexed, for erasing them. */
  person?: string;
  /** Earlier versions marked the row itself when it was published. */
  publishedAt?: Date | null;
}

/** MongoDB replaces an empty timestamp with the cluster's time when it inserts the document. */
export const ON_ARRIVAL = new Timestamp({ t: 0, i: 0 });

/** Matches the rows that the change stream brings to the relay, published or not. Only a receipt tells those apart. */
export const NEW: Filter<OutboxRow> = {
  waits: { $exists: false },
  failed: { $exists: false },
  publishedAt: null,
};
/** Rows that wait for the sweep, whether they have a receipt or not. */
export const LEFT_TO_SWEEP: Filter<OutboxRow> = {
  waits: { $exists: true },
  failed: { $exists: false },
};
/** Those for which no queue was bound at the last attempt. */
export const RETURNED: Filter<OutboxRow> = {
  ...LEFT_TO_SWEEP,
  unroutable: { $exists: true },
};
/** Those that a queue refused at the last attempt. */
export const REFUSED: Filter<OutboxRow> = {
  ...LEFT_TO_SWEEP,
  refused: { $exists: true },
};
/** The others, which an operator has requested again. */
export const REQUESTED: Filter<OutboxRow> = {
  ...LEFT_TO_SWEEP,
  unroutable: { $exists: false },
  refused: { $exists: false },
};

/** More than a transaction lasts, and more than the clocks of a node and of MongoDB differ. */
const BACKDATED_MS = 10 * 60_000;

/** Since when it should have been published. An event with a time in the past has only waited since it was written. */
export function waitsSince({
  timestamp,
  arrived,
  waits,
}: Pick<OutboxRow, "timestamp" | "waits"> & Partial<Pick<OutboxRow, "arrived">>): Date {
  const written = (arrived?.t ?? 0) * 1_000;
  const isBackdated = written - timestamp.getTime() > BACKDATED_MS;
  return waits ?? (isBackdated ? new Date(written) : timestamp);
}

export type { PublishOptions };

export interface NewEvent {
  eventType: string;
  payload: object;
  options: PublishOptions;
}

/** At most 255 bytes, the limit of a routing key. */
const EVENT_TYPE = /^(?=.{1,255}$)[\w-]+(\.[\w-]+)*$/;

/** Checks what a contract would guarantee. @throws ContractViolatedError */
function undeclaredVersion({
  eventType,
  payload,
  options: { version = "v1" },
}: NewEvent): Version {
  if (typeof eventType !== "string" || !EVENT_TYPE.test(eventType))
    throw new ContractViolatedError(
      "An event type must be words with dots between them, such as order.placed.",
    );
  if (typeof payload !== "object" || payload === null || Array.isArray(payload))
    throw new ContractViolatedError(`The payload of ${eventType} must be an object.`);
  if (!/^v[1-9]\d*$/.test(version))
    throw new ContractViolatedError(
      `The version of ${eventType} must be v1, v2 and so on.`,
    );
  return version;
}

/** Creates the outbox row of an event. Throws if it is invalid. */
export function outboxRow(
  event: NewEvent,
  service: string,
  now: Date,
  cause: EventMeta,
  registry: Registry,
): OutboxRow {
  const { eventType, payload, options } = event;
  const known = registry.event(eventType);
  if (!known || (known.owner !== "" && known.owner !== service)) {
    throw new NotOwnerError(
      `${service} may not publish ${eventType}: ${known ? `${known.owner} owns it` : "no contract declares it"}.`,
    );
  }
  const version = known.owner === "" ? undeclaredVersion(event) : known.def.current;
  const json = JSON.stringify(payload);
  // An ObjectId or a Date passes the check for an object, but its JSON is a string, so the JSON is checked too.
  if (json?.[0] !== "{" && known.owner === "")
    throw new ContractViolatedError(
      `The payload of ${eventType} must be an object, such as { orderId }.`,
    );
  const bytes = Buffer.byteLength(json);
  if (bytes > MAX_PAYLOAD_BYTES) {
    throw new PayloadTooLargeError(
      `The payload of ${eventType} has ${bytes} bytes; the limit is ${MAX_PAYLOAD_BYTES}.`,
    );
  }
  const reading = known.read(version, payload);
  if (!reading.ok) throw new ContractViolatedError(reading.message);
  const eventId = newId();
  const meta = { ...checkPublishOptions(eventType, options, cause), producer: service };
  const { dueAt = now } = options;
  // Lag and the age of waiting rows are measured from the timestamp.
  const timestamp = options.timestamp ?? (dueAt > now ? new Date(dueAt) : now);
  const head = JSON.stringify({
    eventId,
    version,
    eventType,
    timestamp: timestamp.toISOString(),
  });
  const body = `${head.slice(0, -1)},"payload":${json}}`;
  const person = findPersonId(known.def, payload);
  const row: OutboxRow = {
    _id: eventId,
    eventId,
    eventType,
    version,
    timestamp,
    body,
    meta,
    arrived: ON_ARRIVAL,
    ...(options.optional && { optional: true }),
  };
  return person === undefined ? row : { ...row, person };
}
