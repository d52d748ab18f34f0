/**
 * The sequence of steps for one delivery. Either attempt, commit, ack; or record, copy, confirm, ack. It is a generator
 * of steps that the consumer carries out and answers, so it can be tested without servers.
 */
import type { DeliveryState } from "../amqp/delivery.ts";
import { RETRY_DELAYS_S } from "../amqp/names.ts";
import { attemptsWith, type NextStep, nextStep, nextWait } from "./retry-policy.ts";

export type DeliveryStep =
  /** Reads the recorded attempts of this retry cycle. The answer is `Recorded`. */
  | { do: "look up" }
  /** Runs inbox entry, handler and events in one transaction. The answer is an `AttemptResult`. */
  | { do: "attempt"; attempt: number }
  /** Records the failed attempt. The answer is the number of recorded failures in this retry cycle. */
  | { do: "record"; attempt: number; error: unknown }
  /**
   * Sends a copy to a retry queue or the dead letters and waits for its confirm. The answer is "refused" if a retry
   * queue does not take it.
   */
  | {
      do: "move on";
      step: Exclude<NextStep, { kind: "again" }>;
      attempt: number;
      error: unknown;
    }
  /** Sends a copy to a retry queue without counting an attempt. The answer is "refused" if the queue does not take it. */
  | { do: "postpone"; seconds: number; waitedMs: number }
  /** Keeps the delivery, and later ones of its aggregate, in the consumer's buffer for that time. */
  | { do: "hold"; seconds: number; state: Partial<DeliveryState> }
  | { do: "ack"; result: "handled" | "duplicate" | "moved on" };

export interface Recorded {
  attempts: number;
  /** Error of the latest recorded attempt, if any. */
  error: unknown;
}

export type AttemptResult =
  | { kind: "done" }
  | { kind: "duplicate" }
  | { kind: "failed"; error: unknown; isFinal?: boolean };

export type DeliverySteps = Generator<DeliveryStep, void, unknown>;

export interface RetryRules {
  delays?: readonly number[];
  /** Later events would overtake one in a retry queue, so it waits in the consumer. */
  isOrdered?: boolean;
}

/**
 * If a step meets an outage, the caller throws, which ends the sequence without an ack.
 * @param isAgain this delivery has been tried before
 */
export function* deliverySteps(
  {
    attempts,
    deliveryCount,
    waitedMs,
  }: Pick<DeliveryState, "attempts" | "deliveryCount" | "waitedMs">,
  isAgain = false,
  { delays = RETRY_DELAYS_S, isOrdered = false }: RetryRules = {},
): DeliverySteps {
  // The message may not contain all attempts: the process may have died before an ack, or left two copies whose
  // failures count together.
  const mayBeMore = attempts > 0 || deliveryCount > 0 || waitedMs > 0 || isAgain;
  const known = mayBeMore ? ((yield { do: "look up" }) as Recorded) : undefined;
  const made = Math.max(attempts, known?.attempts ?? 0);
  if (made >= attemptsWith(delays))
    return yield* movedOn({ kind: "dead-letter" }, made, known?.error);
  for (let attempt = made + 1; ; attempt++) {
    const result = (yield { do: "attempt", attempt }) as AttemptResult;
    if (result.kind === "done") return void (yield { do: "ack", result: "handled" });
    if (result.kind === "duplicate")
      return void (yield { do: "ack", result: "duplicate" });
    const { error } = result;
    // Another copy of the event may have failed in the meantime; its attempts count too.
    attempt = Math.max(attempt, (yield { do: "record", attempt, error }) as number);
    const step: NextStep = result.isFinal
      ? { kind: "dead-letter" }
      : nextStep(attempt, delays);
    if (step.kind !== "again") return yield* movedOn(step, attempt, error, isOrdered);
  }
}

/** The event needs something that is unavailable. Waiting costs neither an attempt nor a delivery. */
export function* waitingSteps(
  state: Pick<DeliveryState, "waitedMs">,
  { delays, isOrdered }: RetryRules = {},
): DeliverySteps {
  const seconds = nextWait(state.waitedMs, delays);
  const waitedMs = state.waitedMs + Math.round(seconds * 1000);
  if (isOrdered || (yield { do: "postpone", seconds, waitedMs }) === "refused")
    yield { do: "hold", seconds, state: { waitedMs } };
  else yield { do: "ack", result: "moved on" };
}

function* movedOn(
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
