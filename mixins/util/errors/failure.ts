/** Classifies errors by their origin, class and code, never by their message, except for Atlas's catch-all code. */
import { Errors } from "moleculer";
import {
  MongoAPIError,
  MongoBulkWriteError,
  MongoClientClosedError,
  MongoError,
  MongoExpiredSessionError,
  MongoNotConnectedError,
  MongoServerClosedError,
  MongoServerError,
  MongoTopologyClosedError,
} from "mongodb";
import { partOf } from "../values/part-of.ts";
import { DATA_ERRORS } from "./data-errors.ts";
import { CommitUnknownError } from "./errors.ts";
import { isFromProgram, rethrowFromBackbone } from "./origin.ts";

const WRITE_CONFLICT = 112;
const UNAUTHORIZED = 13;
const AUTHENTICATION_FAILED = 18;
/** The shared tiers of Atlas use this code for all of their own errors, so only the message tells them apart. */
const ATLAS_ERROR = 8000;
const DUPLICATE_KEY = 11000;
/** Node's own errors. mongodb 7 does not wrap them if a connection ends before a command was written. */
const SOCKET_ENDED: readonly unknown[] = ["EPIPE", "ECONNRESET"];

/** Other transactions kept changing the same documents until the deadline. */
export const isWriteConflict = (error: unknown): boolean =>
  error instanceof MongoServerError && error.code === WRITE_CONFLICT;

const isAtlasError = (error: unknown, words: string): boolean =>
  partOf(error, "code") === ATLAS_ERROR && messageOfError(error).includes(words);

/** The user lacks a permission. */
export const isUnauthorized = (error: unknown): boolean =>
  partOf(error, "code") === UNAUTHORIZED ||
  ["not allowed to do action", "not authorized on", "CMD_NOT_ALLOWED"].some((words) =>
    isAtlasError(error, words),
  );

/** The password is wrong, or the user lacks a permission: waiting does not help. */
export const isRefusedLogin = (error: unknown): error is MongoServerError =>
  error instanceof MongoServerError &&
  (error.code === AUTHENTICATION_FAILED ||
    isAtlasError(error, "bad auth") ||
    isUnauthorized(error));

/** A unique index already contains the value. */
export const isDuplicateKey = (error: unknown): error is MongoServerError =>
  error instanceof MongoServerError && error.code === DUPLICATE_KEY;

/** For unordered bulk writes: everything else was written. */
export const isAllDuplicateKeys = (error: unknown): boolean =>
  error instanceof MongoBulkWriteError &&
  isDuplicateKey(error) &&
  error.result.getWriteConcernError() === undefined &&
  [error.writeErrors].flat().every(({ code }) => code === DUPLICATE_KEY);

/**
 * Only errors caused by the operation itself are listed. Everything else (blocked writes, missing permissions, full
 * disk, unknown codes) depends on the server's state, so the same operation may succeed later.
 */
function isMongoUnavailable(error: MongoError): boolean {
  if (isWriteConflict(error)) return false;
  if (hasRetryLabel(error)) return true;
  if (error instanceof MongoServerError) return !codesOf(error).every(isOfTheData);
  return (
    !(error instanceof MongoAPIError) || CLOSED.some((closed) => error instanceof closed)
  );
}

const hasRetryLabel = (error: MongoError): boolean =>
  error.hasErrorLabel("TransientTransactionError") ||
  error.hasErrorLabel("RetryableWriteError") ||
  error.hasErrorLabel("SystemOverloadedError");

/** Misuse errors of the driver that are caused by the state of the client. All others are bugs in our code. */
const CLOSED = [
  MongoClientClosedError,
  MongoExpiredSessionError,
  MongoNotConnectedError,
  MongoServerClosedError,
  MongoTopologyClosedError,
];

const isOfTheData = (code: unknown): boolean => DATA_ERRORS.has(code);

/** A bulk write has one code per refused write, and none if it did not reach the server. */
function codesOf(error: MongoServerError): unknown[] {
  if (!(error instanceof MongoBulkWriteError)) return [error.code];
  const concern = error.result?.getWriteConcernError?.();
  return [
    error.code,
    ...[error.writeErrors ?? []].flat().map(({ code }) => code),
    ...(concern ? [concern.code] : []),
  ];
}

/**
 * Reading or writing our own bookkeeping (inbox, attempts, archive) has failed. This is never the event's fault,
 * whatever the code, so the consumer waits.
 */
export class BookkeepingError extends Error {
  readonly code: string;
  constructor(what: string, cause: unknown) {
    super(`${what} failed: ${messageOfError(cause)}`, { cause });
    this.name = "BookkeepingError";
    this.code = codeOf(cause);
  }
}

/** Conflicts with other transactions pass unchanged, because the caller handles them. */
export async function bookkeeping<T>(what: string, work: Promise<T>): Promise<T> {
  try {
    return await work;
  } catch (error) {
    const isPlain = isTransient(error) || isDuplicateKey(error);
    return rethrowFromBackbone(isPlain ? error : new BookkeepingError(what, error));
  }
}

/**
 * True if something that is needed is unavailable, such as MongoDB or another service. The same work may succeed later:
 * jobs wait, and requests are answered with 503.
 */
export function isInfrastructureFailure(error: unknown): boolean {
  if (isFromProgram(error)) return false;
  if (error instanceof MongoError) return isMongoUnavailable(error);
  return (
    error instanceof BookkeepingError ||
    isServiceUnavailable(error) ||
    isServerOutOfReach(error)
  );
}

/** Moleculer's codes for a service that is unknown, overloaded, disconnected, stopping or silent. */
const NOT_SERVED: readonly unknown[] = [404, 429, 502, 503, 504];

/** A called service has not served the call. Moleculer calls an error 500 retryable too, but that is the service's answer. */
export const isServiceUnavailable = (error: unknown): boolean =>
  !isFromProgram(error) &&
  (error instanceof Errors.MoleculerRetryableError
    ? NOT_SERVED.includes(error.code)
    : // A call is skipped if the caller's time has ended before it.
      error instanceof Errors.RequestSkippedError ||
      partOf(error, "code") === "UNAVAILABLE");

/** There was no response: the server or the network is down. */
export const isServerOutOfReach = (error: unknown): boolean =>
  !isFromProgram(error) &&
  (error instanceof MongoError
    ? !(error instanceof MongoServerError) && isMongoUnavailable(error)
    : error instanceof CommitUnknownError ||
      SOCKET_ENDED.includes(partOf(error, "code")));

/** States of the server: no primary, stepping or shutting down, full disk, blocked writes. */
const OF_THE_SERVER = new Set<unknown>([
  6, 7, 64, 89, 91, 189, 371, 9001, 10107, 11600, 11602, 13435, 13436, 14031,
]);

/** Any other operation would fail in the same way. Other errors may concern only one of several operations. */
export const concernsAll = (error: unknown): boolean =>
  isServerOutOfReach(error) ||
  (error instanceof MongoServerError &&
    (OF_THE_SERVER.has(error.code) || isRefusedLogin(error)) &&
    !isFromProgram(error));

/** An outage or a conflict. The work itself is not to blame and can be repeated. */
export const isTransient = (error: unknown): boolean =>
  isInfrastructureFailure(error) || (isWriteConflict(error) && !isFromProgram(error));

/** MongoDB is overloaded: it has timed out on a lock or a pool, is short of cache, or limits the rate. Before 8.3, these have no label. */
const OVERLOADED: readonly unknown[] = [24, 202, 262, 365, 462];

/**
 * Whether a handler's error counts as an attempt. MongoDB has thousands of codes for refusing a document, so an unknown one
 * counts. If it is the server's state after all, recording the attempt fails too, and nothing is counted.
 */
export function countsAsAttempt(error: unknown): boolean {
  if (!isTransient(error)) return true;
  return (
    error instanceof MongoServerError &&
    typeof error.code === "number" &&
    !(
      isWriteConflict(error) ||
      hasRetryLabel(error) ||
      concernsAll(error) ||
      OVERLOADED.includes(error.code)
    )
  );
}

/** A stable word for logs, headers and dead letters: the error's code, or its class name. */
export function codeOf(error: unknown): string {
  const [code, name] = [partOf(error, "code"), partOf(error, "name")];
  if (typeof code === "string" && code !== "") return code;
  return typeof name === "string" && name !== "" ? name : "UNKNOWN";
}

/** A program can throw anything, also an object that has no text. */
export function messageOfError(error: unknown): string {
  try {
    return String(error instanceof Error ? error.message : error);
  } catch {
    return "";
  }
}
