/**
 * Errors are declared with a fixed code, an HTTP status, a message and optional data. Code must check the status and
 * code, never the message. Final errors are returned to the caller or create dead letters; infrastructure errors make
 * an event wait. They are declared in files named errors.ts, from which docs/developers/errors.md is generated.
 */
export interface FieldError {
  /** JSON pointer into the input, such as `/title`. */
  path: string;
  message: string;
}

export interface ErrorData {
  [key: string]: unknown;
  errors?: FieldError[];
  /** Seconds until the same request may succeed, returned as `Retry-After`. */
  retryAfter?: number;
}

/** No error names more fields or rows, however many faults the input has. */
const MAX_NAMED = 100;

/**
 * Base class of all errors that a caller may see. `status` is the HTTP status, `code` a constant such as
 * `ORDER_NOT_FOUND`.
 */
export abstract class AppError extends Error {
  abstract readonly code: string;
  abstract readonly status: number;
  readonly data: ErrorData;
  constructor(message: string, data: ErrorData = {}) {
    super(message);
    this.name = this.constructor.name;
    this.data = data.errors ? { ...data, errors: data.errors.slice(0, MAX_NAMED) } : data;
  }
}

/** A declared error. Within a process, check it with `instanceof`; everywhere else by its `code`. */
export interface ErrorClass<A extends unknown[]> {
  readonly code: string;
  readonly status: number;
  readonly sentence: string | ((...about: A) => string);
  new (...about: A): Pick<AppError, keyof AppError>;
}

/**
 * Declares errors of one status. Message and data are fixed, or functions of the error's arguments.
 * @example const QuotaReachedError = conflict("QUOTA_REACHED", (quota: number) => `All ${quota} bookings are used.`);
 */
export const errorsOf =
  (status: number) =>
  <A extends unknown[] = []>(
    code: string,
    sentence: string | ((...about: A) => string),
    data: ErrorData | ((...about: A) => ErrorData) = {},
  ): ErrorClass<A> =>
    class extends AppError {
      static readonly code = code;
      static readonly status = status;
      static readonly sentence = sentence;
      readonly code: string = code;
      readonly status: number = status;
      constructor(...about: A) {
        super(
          typeof sentence === "string" ? sentence : sentence(...about),
          typeof data === "function" ? data(...about) : data,
        );
        this.name = nameOf(code);
      }
    };

/** `SLOT_TAKEN` -> SlotTakenError */
const nameOf = (code: string): string =>
  `${code.toLowerCase().replace(/(?:^|_)([a-z\d])/g, (_, first: string) => first.toUpperCase())}Error`;

/** An internal failure that no caller sees. Its code is stored as the reason. */
export const failure = (code: string) =>
  class extends Error {
    static readonly code = code;
    readonly code = code;
  };

/** Error data for a single invalid field. */
export const at = (path: string, message: string): ErrorData => ({
  errors: [{ path, message }],
});

/** 401: the caller has no valid credentials. */
export const unauthenticated = errorsOf(401);
/** 403: the caller is not allowed to do this. */
export const forbidden = errorsOf(403);
/** 404: it does not exist, or the caller may not know that it does. */
export const notFound = errorsOf(404);
/** 409: the current state does not allow the command. */
export const conflict = errorsOf(409);
/** 413: a size limit is exceeded. */
export const tooLarge = errorsOf(413);
/** 422: the input breaks a rule of the schema or domain; `data.errors` names the fields. */
export const invalid = errorsOf(422);
/** 429: a rate limit is exceeded. */
export const rateLimited = errorsOf(429);
/** 503: something that is needed is unavailable; the same request may succeed later. */
export const unavailable = errorsOf(503);

// For general errors whose message is written where they are thrown.
const told = (message: string, _data?: ErrorData): string => message;
const given = (_message: string, data: ErrorData = {}): ErrorData => data;

export const UnauthenticatedError = unauthenticated("UNAUTHENTICATED", told, given);
export const ForbiddenError = forbidden("FORBIDDEN", told, given);
export const NotFoundError = notFound(
  "NOT_FOUND",
  (what: string) => `${what} was not found.`,
);
export const ConflictError = conflict("CONFLICT", told, given);
export const InvalidInputError = invalid("INVALID_INPUT", told, given);
export const RateLimitedError = rateLimited("RATE_LIMITED", told, given);
/** From a handler, it makes the event wait without counting an attempt. */
export const UnavailableError = unavailable("UNAVAILABLE", told, given);
/** `If-Match` names another version than the stored one. */
export const VersionMismatchError = errorsOf(412)(
  "VERSION_MISMATCH",
  (expected: number, actual: number) =>
    `The resource has version ${actual}, not ${expected}. Read it again and repeat the change.`,
);
/** An action that requires a file was called without one. */
export const MalformedUploadError = invalid("UPLOAD_MISSING", "The body must be a file.");

/** The commit was sent, and nobody has said what became of it. */
export const CommitUnknownError = unavailable(
  "COMMIT_UNKNOWN",
  "The change may or may not have been saved. Repeat the request only with the idempotency key that it had, or check first whether it took effect.",
  { tellReason: true },
);
/** Work on `tx` has outlived the transaction's function. */
export const TransactionEndedError = errorsOf(500)(
  "TRANSACTION_ENDED",
  "tx was used outside of its transaction, whose function had ended; remedy: await all work that uses tx, with for…of or Promise.all instead of forEach.",
);
/** Every attempt has met a conflict, after an action that it called had committed. */
export const SelfConflictError = errorsOf(500)(
  "TRANSACTION_SELF_CONFLICT",
  "A transaction keeps conflicting, and calls an action that commits by itself in every attempt; remedy: do that action's work through tx, in a method, or after the transaction.",
);
/** Branches of one transaction have held the same lock at the same time. */
export const LockSharedError = errorsOf(500)(
  "TRANSACTION_LOCK_SHARED",
  (key: string) =>
    `Branches of one transaction hold the lock ${key} at the same time, so it can't keep them apart; remedy: run them one after the other, with for…of instead of Promise.all.`,
);
/** A handler has passed its time limit. */
export const HandlerTimeoutError = failure("HANDLER_TIMEOUT");
/** A job has passed its time limit. */
export const JobTimeoutError = failure("JOB_TIMEOUT");
