/**
 * The sequence of steps that brings a copy into a queue, or gives up. It is a generator, so the simulation runs it too.
 * A missing queue is declared again without limit. If the queue keeps rejecting the copy, the caller decides: a retry
 * becomes a dead letter, a waiting event stays in the consumer, and any other message returns to its queue.
 */
import type { ConsumeMessage } from "amqplib";
import { copyTo, plainCopyTo } from "./delivery.ts";
import type { OutgoingMessage } from "./message.ts";
import type { Outcome } from "./unconfirmed.ts";

/** With their pauses they take 26 s, which outlasts the election of a queue's leader. */
export const MAX_REFUSALS = 8;

export type CopyStep =
  /** The answer is the `Outcome`. */
  | { do: "publish"; copy: OutgoingMessage }
  /** The queue was deleted: declares it again and waits. */
  | { do: "declare"; tries: number }
  /** The queue is full or has no leader. */
  | { do: "wait"; tries: number };

/** Returns undefined once the queue has the copy, or else the reason for giving up. */
export type CopySteps = Generator<CopyStep, string | undefined, unknown>;

/** @param headers added to those of the message */
export function* copySteps(
  queue: string,
  message: Pick<ConsumeMessage, "content" | "properties">,
  headers?: Readonly<Record<string, unknown>>,
): CopySteps {
  const whole = copyTo(queue, message, headers);
  let copy = whole;
  for (let missing = 0, refusals = 0; ; ) {
    const outcome = (yield { do: "publish", copy }) as Outcome;
    if (outcome.kind === "routed") return undefined;
    if (outcome.kind === "unroutable") yield { do: "declare", tries: missing++ };
    else if (outcome.kind === "refused") {
      if (++refusals === MAX_REFUSALS) return "it is full or has no leader";
      yield { do: "wait", tries: refusals - 1 };
    } else if (copy === whole)
      copy = plainCopyTo(queue, message, outcome.reason, headers);
    else return outcome.reason;
  }
}
