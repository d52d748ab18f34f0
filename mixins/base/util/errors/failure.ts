/**
 * Classifies errors, for example as outages or as mistakes in the data. It uses an error's origin, class and code. It
 * reads the message only for one code of MongoDB Atlas, which has many meanings.
 */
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
import { getField } from "../values/get-field.ts";
import { DATA_ERRORS } from "./data-errors.ts";
import { CommitUnknownError, OverloadedError } from "./errors.ts";
import { isFromApplication, rethrowFromBackbone } from "./origin.ts";

const WRITE_CONFLICT = 112;
const UNAUTHORIZED = 13;
const AUTHENTICATION_FAILED = 18;
/**
 * The shared tiers of MongoDB Atlas use this code for all of their own errors, so only the message tells those errors
 * apart.
 */
const ATLAS_ERROR = 8000;
const DUPLICATE_KEY = 11000;
/**
 * Node's codes for a closed socket. Version 7 of the MongoDB driver throws such errors unwrapped if a connection ends
 * before a command was written.
 */
const SOCKET_CLOSED_CODES: readonly unknown[] = ["EPIPE", "ECONNRESET"];

/**
 * Returns whether the error is MongoDB's write conflict, which means that another transaction has changed the same
 * document.
 */
export const isWriteConflict = (error: unknown): boolean =>
  error instanceof MongoServerError && error.code === WRITE_CONFLICT;

const isAtlasError = (error: unknown, messagePart: string): boolean =>
  getField(error, "code") === ATLAS_ERROR && messageOfError(error).includes(messagePart);

/** Returns whether MongoDB has rejected an operation because the database user lacks a permission. */
export const isUnauthorized = (error: unknown): boolean =>
  getField(error, "code") === UNAUTHORIZED ||
  ["not allowed to do action", "not authorized on", "CMD_NOT_ALLOWED"].some(
    (messagePart) => isAtlasError(error, messagePart),
  );

/** Returns whether MongoDB has rejected the password, or the database user lacks a permission. Waiting fixes neither. */
export const isAuthFailure = (error: unknown): error is MongoServerError =>
  error instanceof MongoServerError &&
  (error.code === AUTHENTICATION_FAILED ||
    isAtlasError(error, "bad auth") ||
    isUnauthorized(error));

/** Returns whether a write has failed because a unique index already contains the value. */
export const isDuplicateKey = (error: unknown): error is MongoServerError =>
  error instanceof MongoServerError && error.code === DUPLICATE_KEY;

/**
 * Returns whether duplicate keys are the only errors of a bulk write. If the write was unordered, all its other
 * documents have then been written.
 */
export const isAllDuplicateKeys = (error: unknown): boolean =>
  error instanceof MongoBulkWriteError &&
  isDuplicateKey(error) &&
  error.result.getWriteConcernError() === undefined &&
  [error.writeErrors].flat().every(({ code }) => code === DUPLICATE_KEY);

/**
 * Returns whether an error means that MongoDB is unavailable, so that the same operation may succeed later. A server
 * error counts as such unless it is a write conflict, or its code is known to be caused by the operation itself. So a
 * full disk, a missing permission and any unknown code count as unavailable.
 */
function isMongoUnavailable(error: MongoError): boolean {
  if (isWriteConflict(error)) return false;
  if (hasRetryLabel(error)) return true;
  if (error instanceof MongoServerError)
    return !listErrorCodes(error).every(isDataErrorCode);
  return (
    !(error instanceof MongoAPIError) ||
    CLIENT_CLOSED_ERRORS.some((errorClass) => error instanceof errorClass)
  );
}

const hasRetryLabel = (error: MongoError): boolean =>
  error.hasErrorLabel("TransientTransactionError") ||
  error.hasErrorLabel("RetryableWriteError") ||
  error.hasErrorLabel("SystemOverloadedError");

/**
 * The driver's API errors that only mean that the client or its session is closed. All other API errors are bugs in the
 * calling code.
 */
const CLIENT_CLOSED_ERRORS = [
  MongoClientClosedError,
  MongoExpiredSessionError,
  MongoNotConnectedError,
  MongoServerClosedError,
  MongoTopologyClosedError,
];

const isDataErrorCode = (code: unknown): boolean => DATA_ERRORS.has(code);

/**
 * Returns all codes of an error. A bulk write has a code for each rejected write, and its code is undefined if it did
 * not reach the server.
 */
function listErrorCodes(error: MongoServerError): unknown[] {
  if (!(error instanceof MongoBulkWriteError)) return [error.code];
  const writeConcernError = error.result?.getWriteConcernError?.();
  return [
    error.code,
    ...[error.writeErrors ?? []].flat().map(({ code }) => code),
    ...(writeConcernError ? [writeConcernError.code] : []),
  ];
}

/**
 * The library could not read or write one of its own collections, such as those for handled events, failed attempts or
 * dead letters. That is never the event's fault, so the consumer treats it as an outage and waits, whatever the error's
 * code.
 */
export class BookkeepingError extends Error {
  readonly code: string;
  constructor(operation: string, cause: unknown) {
    super(`${operation} failed: ${messageOfError(cause)}`, { cause });
    this.name = "BookkeepingError";
    this.code = getErrorCode(cause);
  }
}

/**
 * Awaits a read or write of the library's own records, and wraps its error in a BookkeepingError. Outages, write
 * conflicts and duplicate keys are not wrapped, because the caller handles those itself.
 */
export async function bookkeeping<T>(operation: string, work: Promise<T>): Promise<T> {
  try {
    return await work;
  } catch (error) {
    const isHandledByCaller = isTransient(error) || isDuplicateKey(error);
    return rethrowFromBackbone(
      isHandledByCaller ? error : new BookkeepingError(operation, error),
    );
  }
}

/**
 * Returns whether the error means that MongoDB or a called service is unavailable. The same work may succeed later, so
 * a job then waits, and a request gets the status 503.
 */
export function isInfrastructureFailure(error: unknown): boolean {
  if (isFromApplication(error)) return false;
  if (error instanceof MongoError) return isMongoUnavailable(error);
  return (
    error instanceof BookkeepingError ||
    isServiceUnavailable(error) ||
    isServerUnreachable(error)
  );
}

/**
 * The codes with which Moleculer reports that a called service is unknown, overloaded, disconnected, stopping or not
 * responding.
 */
const UNAVAILABLE_CODES: readonly unknown[] = [404, 429, 502, 503, 504];

/**
 * Returns whether a call has failed because the called service is unavailable. Moleculer also marks errors with code
 * 500 as retryable, but those come from a service that did respond, so they don't count.
 */
export const isServiceUnavailable = (error: unknown): boolean =>
  !isFromApplication(error) &&
  (error instanceof Errors.MoleculerRetryableError
    ? UNAVAILABLE_CODES.includes(error.code)
    : // Moleculer skips a call if the caller's own time limit has already passed.
      error instanceof Errors.RequestSkippedError ||
      getField(error, "code") === "UNAVAILABLE");

/** Returns whether the library has rejected a call's first transaction, because the call's time was nearly up. */
export const isOverloaded = (error: unknown): boolean =>
  getField(error, "type") === OverloadedError.code;

/** Returns whether an operation has failed without any response, because the server or the network is down. */
export const isServerUnreachable = (error: unknown): boolean =>
  !isFromApplication(error) &&
  (error instanceof MongoError
    ? !(error instanceof MongoServerError) && isMongoUnavailable(error)
    : error instanceof CommitUnknownError ||
      SOCKET_CLOSED_CODES.includes(getField(error, "code")));

/**
 * MongoDB's error codes for a state of the whole server: it is unreachable, is not the primary, is stepping down or
 * shutting down, has a full disk, or blocks writes.
 */
const SERVER_STATE_CODES = new Set<unknown>([
  6, 7, 64, 89, 91, 189, 371, 9001, 10107, 11600, 11602, 13435, 13436, 14031,
]);

/**
 * Returns whether the error would make any other operation fail too, as an unreachable server does. If it returns
 * false, the error may be caused by just one operation of a batch.
 */
export const affectsAllOperations = (error: unknown): boolean =>
  isServerUnreachable(error) ||
  (error instanceof MongoServerError &&
    (SERVER_STATE_CODES.has(error.code) || isAuthFailure(error)) &&
    !isFromApplication(error));

/**
 * Returns whether the error is an outage or a write conflict. The failed work is then not at fault, and can be
 * repeated.
 */
export const isTransient = (error: unknown): boolean =>
  isInfrastructureFailure(error) || (isWriteConflict(error) && !isFromApplication(error));

/**
 * MongoDB's error codes for overload: it has timed out waiting for a lock or a connection, is short of cache, or limits
 * the rate. They are listed because MongoDB before 8.3 doesn't give them the label `SystemOverloadedError`.
 */
const OVERLOAD_CODES: readonly unknown[] = [24, 202, 262, 365, 462];

/**
 * Returns whether a handler's error uses up one of the event's attempts. Outages and write conflicts don't, unless the
 * event has already waited too long. An unknown MongoDB error code does, because most of MongoDB's thousands of codes
 * reject a document. If the code does mean an outage, storing the failed attempt in MongoDB fails too, so the attempt
 * is not counted.
 */
export function countsAsAttempt(error: unknown): boolean {
  if (!isTransient(error)) return true;
  return (
    error instanceof MongoServerError &&
    typeof error.code === "number" &&
    !(
      isWriteConflict(error) ||
      hasRetryLabel(error) ||
      affectsAllOperations(error) ||
      OVERLOAD_CODES.includes(error.code)
    )
  );
}

/**
 * Returns a stable identifier of an error for logs, headers and dead letters: its code if that is a string, or the
 * `type` of a Moleculer error, whose code is a number, and otherwise its name.
 */
export function getErrorCode(error: unknown): string {
  const code = getField(error, "code");
  const names = [
    typeof code === "number" ? getField(error, "type") : code,
    getField(error, "name"),
  ];
  return (
    names.find((name): name is string => typeof name === "string" && name !== "") ??
    "UNKNOWN"
  );
}

/**
 * Returns the message of any thrown value. It returns an empty string for an object that can't be converted to a
 * string.
 */
export function messageOfError(error: unknown): string {
  try {
    // In Jest, Node's own errors are no instances of `Error`.
    if (!(error instanceof Error || Error.isError(error))) return String(error);
    const errors = getField(error, "errors");
    // If all addresses of a name fail, such as both of `localhost`, Node's error has no message but a list of errors.
    if (Array.isArray(errors) && !error.message)
      return errors.map(messageOfError).join("; ");
    return String(error.message);
  } catch {
    return "";
  }
}
