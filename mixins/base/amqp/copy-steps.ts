/**
 * Sends a copy of a message to a queue, such as a retry queue, and retries if that fails. The logic is a generator that
 * yields its I/O as steps, so that simulation tests can run it too.
 *
 * A missing queue is declared again, however often that is needed. If the queue keeps rejecting the copy, the caller
 * decides what happens: a failed event becomes a dead letter, a postponed event stays in the consumer's memory, and any
 * other message is requeued.
 */
import type { ConsumeMessage } from "amqplib";
import { buildCopy, buildMinimalCopy } from "./delivery.ts";
import type { OutgoingMessage } from "./message.ts";
import type { Outcome } from "./unconfirmed.ts";

/**
 * How often a queue may reject a message's copy before sending fails. With the pauses in between, this takes 26 s,
 * which is longer than a quorum queue needs to elect a new leader.
 */
export const MAX_REFUSALS = 8;

export type CopyStep =
  /**
   * Tells the code that runs the generator to publish the message's copy, and to pass RabbitMQ's response (an
   * `Outcome`) back to the generator.
   */
  | { do: "publish"; copy: OutgoingMessage }
  /** Declares the queue again because it was deleted, and then pauses before the next try. */
  | { do: "declare"; tries: number }
  /** Pauses before the next try, because the queue is full or has no leader. */
  | { do: "wait"; tries: number };

/**
 * The generator returns undefined when the queue has accepted the copy, and otherwise the reason why sending has
 * failed.
 */
export type CopySteps = Generator<CopyStep, string | undefined, unknown>;

/**
 * Yields the steps that send a copy of the message to `queue`.
 * @param headers are added to the message's own headers
 */
export function* copySteps(
  queue: string,
  message: Pick<ConsumeMessage, "content" | "properties">,
  headers?: Readonly<Record<string, unknown>>,
): CopySteps {
  const fullCopy = buildCopy(queue, message, headers);
  let copy = fullCopy;
  for (let missingCount = 0, refusalCount = 0; ;) {
    const outcome = (yield { do: "publish", copy }) as Outcome;
    if (outcome.kind === "routed") return undefined;
    if (outcome.kind === "unroutable") yield { do: "declare", tries: missingCount++ };
    else if (outcome.kind === "refused") {
      if (++refusalCount === MAX_REFUSALS) return "it is full or has no leader";
      yield { do: "wait", tries: refusalCount - 1 };
    } else if (copy === fullCopy)
      copy = buildMinimalCopy(queue, message, outcome.reason, headers);
    else return outcome.reason;
  }
}
