/** The options of `tx.publish`. They are checked at the call, because the relay could only fail long after the commit. */
import { isDate } from "node:util/types";
import {
  isSendableNumber,
  MAX_HEADER_BYTES,
  pickCustomHeaders,
} from "../amqp/custom-headers.ts";
import type { EventMeta } from "../amqp/envelope.ts";
import type { Version } from "../contracts/contract.ts";
import { warnOfUnknownOptions } from "../util/process/warnings.ts";
import { formatId } from "../util/values/ids.ts";
import { ContractViolatedError } from "./errors.ts";

export interface PublishOptions {
  /** Consumers get a number or an ObjectId as a string. This id and the actor's id may have at most 36 KiB together. */
  aggregateId?: string | number | { toHexString(): string };
  /** Version of the aggregate after the change. A text of digits and a Date arrive as numbers. */
  aggregateVersion?: number;
  /** When it happened. Default: the transaction's clock, or a later `dueAt`. */
  timestamp?: Date;
  /** For events without a contract. Default: `v1`. */
  version?: Version;
  /** It may have no consumer: once no queue has been bound for its type for an hour, it counts as published. */
  optional?: boolean;
  /** AMQP headers of your own. Handlers find them in `event.meta.headers`. */
  headers?: Readonly<Record<string, string | number | boolean | undefined>>;
  /** It is not published before this time. */
  dueAt?: Date;
}

const NAMES: readonly (keyof PublishOptions)[] = [
  "aggregateId",
  "aggregateVersion",
  "timestamp",
  "version",
  "optional",
  "headers",
  "dueAt",
];

/** Years after 9999 are refused, because ISO 8601 writes them in another form. */
const isTime = (value: unknown): boolean =>
  isDate(value) && value.getUTCFullYear() <= 9999;

/** A promise or a Mongoose document can be turned into a string too, but that string is no id, so they are refused. */
const isAggregateId = (value: unknown): boolean =>
  typeof value === "string" ||
  (!Number.isNaN(value) && !/^(\{|\[object )/.test(formatId(value) ?? "{"));

type Refuse = (name: string, fault: string) => never;

/** With the other headers of a retry, this stays below the 64 KiB that amqplib can encode. */
const MAX_ID_BYTES = 36 * 1024;

const NO_VERSION: readonly unknown[] = [undefined, null, false, ""];

function readVersion(given: unknown, refuse: Refuse): number | undefined {
  if (NO_VERSION.includes(given)) return undefined;
  // Even an integer above 2^53, such as a time in nanoseconds, passes: it is rounded already, and consumers get it unchanged.
  if (Number.isInteger(given)) return given as number;
  const text = isDate(given)
    ? given.getTime()
    : typeof given === "number"
      ? given
      : formatId(given);
  const version =
    Array.isArray(given) || !String(text).trim() ? Number.NaN : Number(text);
  return isSendableNumber(version)
    ? version
    : refuse(
        "aggregateVersion",
        `must be a number up to 2^53, but is ${String(given).slice(0, 40)}`,
      );
}

function checkValues(options: PublishOptions, refuse: Refuse): void {
  if (!isAggregateId(options.aggregateId ?? ""))
    refuse("aggregateId", "must be a text, a number or an ObjectId, such as order._id");
  if (options.dueAt !== undefined && options.dueAt !== null && !isTime(options.dueAt))
    refuse("dueAt", "must be a valid Date, such as new Date(Date.now() + 60_000)");
  if (options.timestamp && !isTime(options.timestamp))
    refuse("timestamp", "must be a valid Date");
}

/** @returns the event's metadata @throws ContractViolatedError */
export function checkPublishOptions(
  eventType: string,
  options: PublishOptions,
  cause: EventMeta,
): EventMeta {
  const refuse = (name: string, fault: string): never => {
    throw new ContractViolatedError(`The ${name} of ${eventType} ${fault}.`);
  };
  warnOfUnknownOptions(`tx.publish("${eventType}")`, options, NAMES);
  checkValues(options, refuse);
  const aggregateVersion = readVersion(options.aggregateVersion, refuse);
  if (
    cause.context &&
    Buffer.byteLength(JSON.stringify(cause.context)) > MAX_HEADER_BYTES
  )
    refuse(
      "metaKeys",
      `have more than ${MAX_HEADER_BYTES} bytes in ctx.meta; let ids travel instead of documents`,
    );
  if (options.headers && Symbol.iterator in Object(options.headers))
    refuse("headers", 'must be a plain object, such as { region: "north" }');
  const headers =
    options.headers &&
    pickCustomHeaders(options.headers, (name, fault) => refuse(`header ${name}`, fault));
  const aggregateId = formatId(options.aggregateId);
  if (Buffer.byteLength(`${aggregateId ?? ""}${cause.actorId ?? ""}`) > MAX_ID_BYTES)
    refuse("aggregateId and actor", `have more than ${MAX_ID_BYTES} bytes; shorten them`);
  return {
    ...cause,
    ...(aggregateId !== undefined && { aggregateId }),
    ...(aggregateVersion !== undefined && { aggregateVersion }),
    ...(headers && { headers }),
  };
}
