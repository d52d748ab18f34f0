/**
 * Decides the steps for one delivered message. If the handler succeeds, its transaction commits and the message is
 * acknowledged. If it fails, the failure is recorded, a copy goes to a retry queue or the dead letter queue, and the
 * message is acknowledged after RabbitMQ's confirm.
 *
 * The functions are generators. The consumer executes each yielded step and passes its result back, so this logic can
 * be tested without servers.
 */
import type { DeliveryState } from "../base/amqp/delivery.ts";
import { RETRY_DELAYS_S } from "../base/amqp/names.ts";
import {
  countMaxAttempts,
  type NextStep,
  nextOutageDelay,
  nextStep,
} from "./retry-policy.ts";

export type DeliveryStep =
  /** Reads the event's earlier failed attempts from MongoDB. The step's result is `RecordedAttempts`. */
  | { do: "look up" }
  /** Runs the handler in a transaction that also marks the event as handled. The step's result is an `AttemptResult`. */
  | { do: "attempt"; attempt: number }
  /**
   * Stores the failed attempt. The step's result is the number of stored failures since the event arrived or was last
   * replayed.
   */
  | { do: "record"; attempt: number; error: unknown }
  /**
   * Sends a copy of the message to a retry queue or the dead letter queue, and waits for RabbitMQ's confirm. The step's
   * result is "refused" if a retry queue rejects the copy.
   */
  | {
      do: "move on";
      step: Exclude<NextStep, { kind: "again" }>;
      attempt: number;
      error: unknown;
    }
  /**
   * Sends a copy to a retry queue without counting an attempt. The step's result is "refused" if the queue rejects the
   * copy.
   */
  | { do: "postpone"; seconds: number; waitedMs: number }
  /**
   * Keeps the message in the consumer's memory for this many seconds. Later events with the same `aggregateId` wait
   * too.
   */
  | { do: "hold"; seconds: number; state: Partial<DeliveryState> }
  | { do: "ack"; result: "handled" | "duplicate" | "moved on" };

export interface RecordedAttempts {
  attempts: number;
  /** The error of the latest failed attempt, or undefined if none has failed. */
  error: unknown;
}

export type AttemptResult =
  | { kind: "done" }
  | { kind: "duplicate" }
  | { kind: "failed"; error: unknown; isFinal?: boolean };

export type DeliverySteps = Generator<DeliveryStep, void, unknown>;

export interface RetryRules {
  delays?: readonly number[];
  /**
   * True if the service handles events in order. A failed event then waits in memory, because later events would
   * overtake it in a retry queue.
   */
  isOrdered?: boolean;
}

/**
 * Yields the steps that handle one message, including its retries. If a step fails because of an outage, the caller
 * stops iterating, so the message is not acknowledged.
 * @param wasTriedBefore true if this consumer has already tried this message and kept it in memory
 */
export function* deliverySteps(
  {
    attempts,
    deliveryCount,
    waitedMs,
  }: Pick<DeliveryState, "attempts" | "deliveryCount" | "waitedMs">,
  wasTriedBefore = false,
  { delays = RETRY_DELAYS_S, isOrdered = false }: RetryRules = {},
): DeliverySteps {
  // Also read the number of failed attempts from MongoDB, because the count in the message's header can be too low. A
  // process may have crashed after a failed attempt, or a duplicate of the event may have failed too.
  const mayHaveMoreAttempts =
    attempts > 0 || deliveryCount > 0 || waitedMs > 0 || wasTriedBefore;
  const recordedAttempts = mayHaveMoreAttempts
    ? ((yield { do: "look up" }) as RecordedAttempts)
    : undefined;
  const attemptCount = Math.max(attempts, recordedAttempts?.attempts ?? 0);
  if (attemptCount >= countMaxAttempts(delays))
    return yield* forwardingSteps(
      { kind: "dead-letter" },
      attemptCount,
      recordedAttempts?.error,
    );
  for (let attempt = attemptCount + 1; ; attempt++) {
    const result = (yield { do: "attempt", attempt }) as AttemptResult;
    if (result.kind === "done") return void (yield { do: "ack", result: "handled" });
    if (result.kind === "duplicate")
      return void (yield { do: "ack", result: "duplicate" });
    const { error } = result;
    // The stored count may be higher, because another copy of the event may have failed in the meantime. Those attempts
    // count too.
    attempt = Math.max(attempt, (yield { do: "record", attempt, error }) as number);
    const step: NextStep = result.isFinal
      ? { kind: "dead-letter" }
      : nextStep(attempt, delays);
    if (step.kind !== "again")
      return yield* forwardingSteps(step, attempt, error, isOrdered);
  }
}

/**
 * Yields the steps that postpone an event because a service or server is unavailable. This counts neither as a failed
 * attempt nor towards RabbitMQ's delivery limit.
 */
export function* postponeSteps(
  state: Pick<DeliveryState, "waitedMs">,
  { delays, isOrdered }: RetryRules = {},
): DeliverySteps {
  const seconds = nextOutageDelay(state.waitedMs, delays);
  const waitedMs = state.waitedMs + Math.round(seconds * 1000);
  if (isOrdered || (yield { do: "postpone", seconds, waitedMs }) === "refused")
    yield { do: "hold", seconds, state: { waitedMs } };
  else yield { do: "ack", result: "moved on" };
}

function* forwardingSteps(
  step: Exclude<NextStep, { kind: "again" }>,
  attempt: number,
  error: unknown,
  isOrdered = false,
): DeliverySteps {
  if (step.kind === "delay" && isOrdered)
    return void (yield {
      do: "hold",
      seconds: step.seconds,
      state: { attempts: attempt },
    });
  if ((yield { do: "move on", step, attempt, error }) === "refused")
    yield { do: "move on", step: { kind: "dead-letter" }, attempt, error };
  yield { do: "ack", result: "moved on" };
}
