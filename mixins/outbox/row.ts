/**
 * Defines the rows of a service's `outbox` collection. A row is an event to publish, or the replay of a failed event. A
 * row normally never changes, because the relay records its publication in a separate document, a receipt.
 */
import { type Filter, Timestamp } from "mongodb";
import { type EventMeta, MAX_PAYLOAD_BYTES } from "../base/amqp/envelope.ts";
import type { SendableRow } from "../base/amqp/message.ts";
import type { Version } from "../base/contracts/contract.ts";
import { findPersonIds } from "../base/contracts/personal.ts";
import type { Registry } from "../base/contracts/registry.ts";
import { newId } from "../base/util/values/ids.ts";
import { ContractViolatedError, NotOwnerError, PayloadTooLargeError } from "./errors.ts";
import { checkPublishOptions, type PublishOptions } from "./publish-options.ts";

export const OUTBOX = "outbox";

export interface OutboxRow extends SendableRow {
  /** For a new event, this is the `eventId`. The replay of a failed event has its own id. */
  _id: string;
  version: Version;
  /** The cluster time at which MongoDB inserted the row. It orders the rows without relying on the nodes' clocks. */
  arrived: Timestamp;
  /**
   * The time since which the row has waited for the relay's periodic sweep to send it again. It is set if no queue was
   * bound for the row, a queue rejected it, or an operator requested it again.
   */
  waits?: Date;
  /** Set if no queue was bound for the event at the last attempt. The relay's periodic sweep tries again. */
  unroutable?: { since: Date; lastTriedAt: Date; count: number };
  /** Set if the event needs no consumer. It is then marked as published once its type has had no consumer for an hour. */
  optional?: true;
  /**
   * Set if a queue rejected the message at the last attempt, although other queues may have accepted it. The relay's
   * periodic sweep tries again.
   */
  refused?: { routingKey: string; lastTriedAt: Date; count: number };
  /** Set if the row can't be published at all. Operators see such rows, and can retry or discard them. */
  failed?: { at: Date; reason: string };
  /** Set if an operator has discarded the failed row. The row can still be sent again. */
  discarded?: { at: Date; by: string; reason: string };
  /** Set if an operator has requested to send the row again, after it was published or had failed. */
  republish?: { at: Date; by: string };
  /**
   * The id of the person whose data is in the payload, if the contract declares one. It is indexed, so that the
   * person's data can be erased.
   */
  person?: string;
  /** The ids of further such people, if the contract has `alsoOf`. */
  otherPeople?: string[];
}

/** An empty timestamp, which MongoDB replaces with the cluster time when it inserts the document. */
export const SET_BY_SERVER = new Timestamp({ t: 0, i: 0 });

/**
 * Matches the outbox rows that reach the relay through the change stream, which excludes failed rows and rows that wait
 * for a retry. It also matches published rows, because a publication is recorded in a separate document, and not in the
 * row.
 */
export const STREAMED_ROWS: Filter<OutboxRow> = {
  waits: { $exists: false },
  failed: { $exists: false },
};
/**
 * Matches the rows that wait for the relay's periodic sweep to send them again, even if they have been published
 * before.
 */
export const WAITING_ROWS: Filter<OutboxRow> = {
  waits: { $exists: true },
  failed: { $exists: false },
};
/** Matches the waiting rows for which no queue was bound at the last attempt. */
export const UNROUTABLE_ROWS: Filter<OutboxRow> = {
  ...WAITING_ROWS,
  unroutable: { $exists: true },
};
/** Matches the waiting rows that a queue rejected at the last attempt. */
export const REJECTED_ROWS: Filter<OutboxRow> = {
  ...WAITING_ROWS,
  refused: { $exists: true },
};
/** Matches the rows that wait only because an operator has requested to send them again. */
export const REPUBLISHED_ROWS: Filter<OutboxRow> = {
  ...WAITING_ROWS,
  unroutable: { $exists: false },
  refused: { $exists: false },
};

/**
 * An event counts as backdated if its timestamp is more than this before its insert. The value exceeds the duration of
 * a transaction, and the clock skew between a node and MongoDB.
 */
const BACKDATED_AFTER_MS = 10 * 60_000;

/**
 * Returns the time since which a row has been waiting to be published. For an event that was given a timestamp in the
 * past, that is the time of its insert.
 */
export function getWaitStart({
  timestamp,
  arrived,
  waits,
}: Pick<OutboxRow, "timestamp" | "waits" | "arrived">): Date {
  const writtenAtMs = arrived.t * 1_000;
  const isBackdated = writtenAtMs - timestamp.getTime() > BACKDATED_AFTER_MS;
  return waits ?? (isBackdated ? new Date(writtenAtMs) : timestamp);
}

export type { PublishOptions };

export interface NewEvent {
  eventType: string;
  payload: object;
  options: PublishOptions;
}

/**
 * Matches a valid event type, such as `order.placed`. It may have at most 255 bytes, which is the limit of an AMQP
 * routing key.
 */
const EVENT_TYPE = /^(?=.{1,255}$)[\w-]+(\.[\w-]+)*$/;

/**
 * Validates the type, payload and version of an event that no contract declares, and returns its version.
 * @throws ContractViolatedError if the event is invalid
 */
function checkUndeclaredEvent({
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

/**
 * Validates an event, and builds its outbox row.
 * @throws NotOwnerError, ContractViolatedError or PayloadTooLargeError if the event is invalid
 */
export function buildOutboxRow(
  event: NewEvent,
  service: string,
  now: Date,
  cause: EventMeta,
  registry: Registry,
): OutboxRow {
  const { eventType, payload, options } = event;
  const registeredEvent = registry.event(eventType);
  if (
    !registeredEvent ||
    (registeredEvent.owner !== "" && registeredEvent.owner !== service)
  ) {
    throw new NotOwnerError(
      `${service} may not publish ${eventType}: ${registeredEvent ? `${registeredEvent.owner} owns it` : `no contract declares it. Remedy: add it to the events of a contract for ${service}, and list that contract among the node's contracts`}.`,
    );
  }
  const version =
    registeredEvent.owner === ""
      ? checkUndeclaredEvent(event)
      : registeredEvent.def.current;
  const json = JSON.stringify(payload);
  // An ObjectId or a Date passes the check for an object, but its JSON is a string, so the JSON is checked too.
  if (json?.[0] !== "{" && registeredEvent.owner === "")
    throw new ContractViolatedError(
      `The payload of ${eventType} must be an object, such as { orderId }.`,
    );
  const bytes = Buffer.byteLength(json);
  if (bytes > MAX_PAYLOAD_BYTES) {
    throw new PayloadTooLargeError(
      `The payload of ${eventType} has ${bytes} bytes; the limit is ${MAX_PAYLOAD_BYTES}.`,
    );
  }
  const validation = registeredEvent.read(version, payload);
  if (!validation.ok) throw new ContractViolatedError(validation.message);
  const eventId = newId();
  const meta = { ...checkPublishOptions(eventType, options, cause), producer: service };
  const { dueAt = now } = options;
  // A delayed event gets its due time as its timestamp. Lag is measured from the timestamp, so the delay would
  // otherwise count as lag.
  const timestamp = options.timestamp ?? (dueAt > now ? new Date(dueAt) : now);
  const envelopeJson = JSON.stringify({
    eventId,
    version,
    eventType,
    timestamp: timestamp.toISOString(),
  });
  const body = `${envelopeJson.slice(0, -1)},"payload":${json}}`;
  const [person, ...otherPeople] = findPersonIds(registeredEvent.def, payload);
  const row: OutboxRow = {
    _id: eventId,
    eventId,
    eventType,
    version,
    timestamp,
    body,
    meta,
    arrived: SET_BY_SERVER,
    ...(options.optional && { optional: true }),
    ...(otherPeople.length > 0 && { otherPeople }),
  };
  return person === undefined ? row : { ...row, person };
}
