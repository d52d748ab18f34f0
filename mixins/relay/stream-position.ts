/**
 * The position of the change stream, and how to react to its errors. No document may block the relay for ever: after
 * two failures at the same position, whatever the error, that position is skipped.
 */
import { MongoServerError } from "mongodb";
import { isServerOutOfReach } from "../util/errors/failure.ts";
import { backOff } from "../util/time/back-off.ts";

/** `lost`: restart at the cluster's current time and sweep the gap. */
export type Verdict = "open again" | "lost";

/**
 * ChangeStreamHistoryLost, ChangeStreamFatalError, InvalidResumeToken. MongoDB reports damaged tokens as FailedToParse
 * or Overflow.
 */
const TOKEN_LOST = new Set<unknown>([286, 280, 260, 9, 15]);
const FIRST_PAUSE_MS = 500;
const LONGEST_PAUSE_MS = 15_000;

export const isTokenLost = (error: unknown): boolean =>
  error instanceof MongoServerError && TOKEN_LOST.has(error.code);

/** `T`: a resume token, or its equivalent in the simulation. */
export class StreamPosition<T> {
  #failedAt: { token: T | undefined } | undefined;
  #failures = 0;

  /** Consecutive failures without progress. */
  get failures(): number {
    return this.#failures;
  }

  /** Delay before reopening the stream, in milliseconds. */
  get pauseMs(): number {
    return backOff(this.#failures - 1, FIRST_PAUSE_MS, LONGEST_PAUSE_MS);
  }

  /** The stream has advanced since it was opened. */
  progressed(): void {
    this.#failures = 0;
    this.#failedAt = undefined;
  }

  /** @param token position of the stream; undefined: it was to start now */
  failed(error: unknown, token: T | undefined): Verdict {
    this.#failures += 1;
    if (isTokenLost(error)) return "lost";
    // An unreachable server says nothing about the position.
    if (isServerOutOfReach(error)) return "open again";
    const isSecond =
      this.#failedAt !== undefined && isSamePosition(this.#failedAt.token, token);
    this.#failedAt = { token };
    return isSecond ? "lost" : "open again";
  }
}

export const isSamePosition = (a: unknown, b: unknown): boolean =>
  JSON.stringify(a) === JSON.stringify(b);
