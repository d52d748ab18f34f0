/**
 * The sequence of steps for one delivery. Either attempt, commit, ack; or record, copy, confirm, ack. It is a generator
 * of steps that the consumer carries out and answers, so it can be tested without servers.
 */
import type { DeliveryState } from "../amqp/delivery.ts";
import { RETRY_DELAYS_S } from "../amqp/names.ts";
import { attemptsWith, type NextStep, nextStep } from "./policy.ts";

export type DeliveryStep =
  /** Reads the recorded attempts of this episode. The answer is `Recorded`. */
  | { do: "look up" }
  /** Runs inbox entry, handler and events in one transaction. The answer is an `AttemptResult`. */
  | { do: "attempt"; attempt: number }
  /** Records the failed attempt. The answer is the number of recorded failures in this episode. */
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
  /** Sends a copy to the end of the same queue and waits for its confirm. */
  | { do: "put back" }
  | { do: "ack"; result: "handled" | "duplicate" | "moved on" };

export interface Recorded {
  attempts: number;
  /** Error of the latest recorded attempt, if any. */
  error: unknown;
}

export type AttemptResult =
  | { kind: "done" }
  | { kind: "duplicate" }
  /** Another transaction keeps blocking the inbox entry or the data. This is not a failure of the handler. */
  | { kind: "busy" }
  | { kind: "failed"; error: unknown };

export type DeliverySteps = Generator<DeliveryStep, void, unknown>;

/**
 * If a step meets an outage, the caller throws, which ends the sequence without an ack.
 * @param isAgain this delivery has been ended that way before
 */
export function* deliverySteps(
  { attempts, deliveryCount }: Pick<DeliveryState, "attempts" | "deliveryCount">,
  isAgain = false,
  delays: readonly number[] = RETRY_DELAYS_S,
): DeliverySteps {
  // The message may not contain all attempts: the process may have died before an ack, or left two copies whose
  // failures count together.
  const mayBeMore = attempts > 0 || deliveryCount > 0 || isAgain;
  const known = mayBeMore ? ((yield { do: "look up" }) as Recorded) : undefined;
  const made = Math.max(attempts, known?.attempts ?? 0);
  if (made >= attemptsWith(delays))
    return yield* movedOn({ kind: "dead-letter" }, made, known?.error);
  for (let attempt = made + 1; ; attempt++) {
    const result = (yield { do: "attempt", attempt }) as AttemptResult;
    if (result.kind === "done") return void (yield { do: "ack", result: "handled" });
    if (result.kind === "duplicate")
      return void (yield { do: "ack", result: "duplicate" });
    if (result.kind === "busy") {
      yield { do: "put back" };
      return void (yield { do: "ack", result: "moved on" });
    }
    const { error } = result;
    // Another copy of the event may have failed in the meantime; its attempts count too.
    attempt = Math.max(attempt, (yield { do: "record", attempt, error }) as number);
    const step = nextStep(attempt, delays);
    if (step.kind !== "again") return yield* movedOn(step, attempt, error);
  }
}

function* movedOn(
  step: Exclude<NextStep, { kind: "again" }>,
  attempt: number,
  error: unknown,
): DeliverySteps {
  if ((yield { do: "move on", step, attempt, error }) === "refused")
    yield { do: "move on", step: { kind: "dead-letter" }, attempt, error };
  yield { do: "ack", result: "moved on" };
}
