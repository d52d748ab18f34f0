/**
 * The general errors, and the functions that declare further errors. Each error has a fixed code, an HTTP status, a
 * message and optional data. Code must recognise an error by its status or code, never by its message.
 *
 * An action's error is returned to the caller. An event handler's error counts as a failed attempt, unless it means an
 * outage, in which case the event waits. Declare errors in files named errors.ts, because docs/developers/errors.md is
 * generated from those files.
 */
export interface FieldError {
  /** The JSON pointer of the invalid field within the input, such as `/title`. */
  path: string;
  message: string;
}

export interface ErrorData {
  [key: string]: unknown;
  errors?: FieldError[];
  /** The number of seconds after which the same request may succeed. It is sent in the header `Retry-After`. */
  retryAfter?: number;
}

/** The maximum number of invalid fields that one error lists. Further fields are left out. */
const MAX_FIELD_ERRORS = 100;

/**
 * The base class of all errors that a caller may see. `status` is the HTTP status, and `code` is a constant such as
 * `ORDER_NOT_FOUND`.
 */
export abstract class AppError extends Error {
  abstract readonly code: string;
  abstract readonly status: number;
  readonly data: ErrorData;
  constructor(message: string, data: ErrorData = {}) {
    super(message);
    this.name = this.constructor.name;
    this.data = data.errors
      ? { ...data, errors: data.errors.slice(0, MAX_FIELD_ERRORS) }
      : data;
  }
}

/**
 * The class of a declared error. Within one process, recognise the error with `instanceof`. If it may come from another
 * node, compare its `code`.
 */
export interface ErrorClass<A extends unknown[]> {
  readonly code: string;
  readonly status: number;
  /** The error's message, or a function that builds the message from the constructor's arguments. */
  readonly sentence: string | ((...args: A) => string);
  new (...args: A): Pick<AppError, keyof AppError>;
}

/**
 * Returns a function that declares error classes with the given HTTP status. An error's message and data are either
 * fixed, or computed from the arguments of its constructor.
 * @example const QuotaReachedError = conflict("QUOTA_REACHED", (quota: number) => `All ${quota} orders are used.`);
 */
export const errorsOf =
  (status: number) =>
  <A extends unknown[] = []>(
    code: string,
    sentence: string | ((...args: A) => string),
    data: ErrorData | ((...args: A) => ErrorData) = {},
  ): ErrorClass<A> =>
    class extends AppError {
      static readonly code = code;
      static readonly status = status;
      static readonly sentence = sentence;
      readonly code: string = code;
      readonly status: number = status;
      constructor(...args: A) {
        super(
          typeof sentence === "string" ? sentence : sentence(...args),
          typeof data === "function" ? data(...args) : data,
        );
        this.name = toClassName(code);
      }
    };

/** Converts a code such as `SLOT_TAKEN` to the name `SlotTakenError`. */
const toClassName = (code: string): string =>
  `${code.toLowerCase().replace(/(?:^|_)([a-z\d])/g, (_, first: string) => first.toUpperCase())}Error`;

/**
 * Declares the class of an internal error, which has a code but no HTTP status. Callers never see it, but its code is
 * stored as the reason why a handler or job failed.
 */
export const failure = (code: string) =>
  class extends Error {
    static readonly code = code;
    readonly code = code;
  };

/** Returns the error data for one invalid field, which `path` names as a JSON pointer. */
export const at = (path: string, message: string): ErrorData => ({
  errors: [{ path, message }],
});

/** Declares an error with status 401: the caller has no valid credentials. */
export const unauthenticated = errorsOf(401);
/** Declares an error with status 403: the caller is not allowed to do this. */
export const forbidden = errorsOf(403);
/** Declares an error with status 404: the resource does not exist, or the caller may not know that it exists. */
export const notFound = errorsOf(404);
/** Declares an error with status 409: the resource's current state does not allow the request. */
export const conflict = errorsOf(409);
/** Declares an error with status 413: the request exceeds a size limit. */
export const tooLarge = errorsOf(413);
/**
 * Declares an error with status 422: the input breaks its schema or a business rule. `data.errors` lists the invalid
 * fields.
 */
export const invalid = errorsOf(422);
/** Declares an error with status 429: the caller has exceeded a rate limit. */
export const rateLimited = errorsOf(429);
/**
 * Declares an error with status 503: a needed server or service is unavailable, so the same request may succeed later.
 */
export const unavailable = errorsOf(503);

// The general errors below take their message and their data as the constructor's arguments. These two functions pass
// them on.
const passMessage = (message: string, _data?: ErrorData): string => message;
const passData = (_message: string, data: ErrorData = {}): ErrorData => data;

export const UnauthenticatedError = unauthenticated(
  "UNAUTHENTICATED",
  passMessage,
  passData,
);
export const ForbiddenError = forbidden("FORBIDDEN", passMessage, passData);
export const NotFoundError = notFound(
  "NOT_FOUND",
  (what: string) => `${what} was not found.`,
);
export const ConflictError = conflict("CONFLICT", passMessage, passData);
export const InvalidInputError = invalid("INVALID_INPUT", passMessage, passData);
export const RateLimitedError = rateLimited("RATE_LIMITED", passMessage, passData);
/**
 * Something that is needed is temporarily unavailable. If an event handler throws this error, the event waits for up to
 * a day without using up an attempt.
 */
export const UnavailableError = unavailable("UNAVAILABLE", passMessage, passData);
/** The version in the header `If-Match` differs from the resource's stored version. */
export const VersionMismatchError = errorsOf(412)(
  "VERSION_MISMATCH",
  (expected: number, actual: number) =>
    `The resource has version ${actual}, not ${expected}. Read it again and repeat the change.`,
);
/** An action that requires a file was called without one. */
export const MalformedUploadError = invalid("UPLOAD_MISSING", "The body must be a file.");

/** The commit was sent to MongoDB, but was not confirmed. The transaction may or may not have been saved. */
export const CommitUnknownError = unavailable(
  "COMMIT_UNKNOWN",
  "The change may or may not have been saved. Repeat the request only with the idempotency key that it had, or check first whether it took effect.",
  { tellReason: true },
);
/** The request was rejected before it changed anything, because too many others were waiting or its time was up. */
export const OverloadedError = unavailable(
  "OVERLOADED",
  "The server is busy, and this request has changed nothing. Repeat it shortly, with the same idempotency key if it had one.",
  { tellReason: true },
);
/** `tx` was used after the transaction's callback had returned, usually because a promise was not awaited. */
export const TransactionEndedError = errorsOf(500)(
  "TRANSACTION_ENDED",
  "tx was used outside of its transaction, whose function had ended; remedy: await all work that uses tx, with for…of or Promise.all instead of forEach.",
);
/**
 * A transaction keeps conflicting with its own side effect. Each time its callback runs, it calls a Moleculer action
 * that commits in a separate transaction, and then gets a write conflict.
 */
export const SelfConflictError = errorsOf(500)(
  "TRANSACTION_SELF_CONFLICT",
  "A transaction keeps conflicting, and calls an action that commits by itself in every attempt; remedy: do that action's work through tx, in a method, or after the transaction.",
);
/**
 * Two concurrent tasks within one transaction, for example in `Promise.all`, have taken the same lock. A lock belongs
 * to the whole transaction, so it can't keep them apart.
 */
export const LockSharedError = errorsOf(500)(
  "TRANSACTION_LOCK_SHARED",
  (key: string) =>
    `Branches of one transaction hold the lock ${key} at the same time, so it can't keep them apart; remedy: run them one after the other, with for…of instead of Promise.all.`,
);
/** An event handler has exceeded its time limit. */
export const HandlerTimeoutError = failure("HANDLER_TIMEOUT");
/** A job has exceeded its time limit. */
export const JobTimeoutError = failure("JOB_TIMEOUT");
