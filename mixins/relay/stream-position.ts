/**
 * Decides how the change stream continues after an error. A single document must not block the relay for ever, so after
 * two failures at the same position, the stream restarts at the current time. Failures to reach the server don't count.
 */
import { MongoServerError } from "mongodb";
import { isServerUnreachable } from "../base/util/errors/failure.ts";
import { backOff } from "../base/util/time/back-off.ts";

/**
 * How the change stream continues after an error. With `open again`, it resumes at its position. With `lost`, it
 * restarts at the current time, and the outboxes are searched for the rows that it has skipped.
 */
export type StreamRecovery = "open again" | "lost";

/**
 * MongoDB's error codes for an unusable resume token: ChangeStreamHistoryLost, ChangeStreamFatalError and
 * InvalidResumeToken, and for a damaged token FailedToParse and Overflow.
 */
const TOKEN_LOST_CODES = new Set<unknown>([286, 280, 260, 9, 15]);
const FIRST_PAUSE_MS = 500;
const LONGEST_PAUSE_MS = 15_000;

export const isTokenLost = (error: unknown): boolean =>
  error instanceof MongoServerError && TOKEN_LOST_CODES.has(error.code);

/**
 * Counts the change stream's failures, and decides where it reopens. `T` is the type of the resume token, which
 * simulation tests replace.
 */
export class StreamPosition<T> {
  #lastFailure: { token: T | undefined } | undefined;
  #failureCount = 0;

  /** The number of consecutive failures since the stream last made progress. */
  get failures(): number {
    return this.#failureCount;
  }

  /** Delay before reopening the stream, in milliseconds. */
  get pauseMs(): number {
    return backOff(this.#failureCount - 1, FIRST_PAUSE_MS, LONGEST_PAUSE_MS);
  }

  /** Resets the count of failures. Call it when the stream has advanced. */
  onProgress(): void {
    this.#failureCount = 0;
    this.#lastFailure = undefined;
  }

  /**
   * Records a failure of the change stream, and returns whether to reopen it at the same position, or to treat that
   * position as lost.
   * @param token the stream's resume token, or undefined if the stream was started at the current time
   */
  onFailure(error: unknown, token: T | undefined): StreamRecovery {
    this.#failureCount += 1;
    if (isTokenLost(error)) return "lost";
    // A connection error is not caused by the stream's position, so the stream is reopened at the same position.
    if (isServerUnreachable(error)) return "open again";
    const isRepeatedFailure =
      this.#lastFailure !== undefined && isSamePosition(this.#lastFailure.token, token);
    this.#lastFailure = { token };
    return isRepeatedFailure ? "lost" : "open again";
  }
}

export const isSamePosition = (a: unknown, b: unknown): boolean =>
  JSON.stringify(a) === JSON.stringify(b);
