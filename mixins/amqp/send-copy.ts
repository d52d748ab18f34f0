/** Sends a copy of a delivery to one queue and waits for the confirm. The caller acks the original afterwards. */
import { setTimeout as delay } from "node:timers/promises";
import type { ConsumeMessage } from "amqplib";
import { backOff } from "../util/time/back-off.ts";
import type { EventConnection } from "./connection.ts";
import { type CopyStep, copySteps } from "./copy-steps.ts";
import type { ConfirmedPublisher } from "./publisher.ts";

/** Pause before declaring a missing queue again, initial and maximum, in milliseconds. */
const REPAIR_MS = { first: 1_000, longest: 30_000 };

/** The queue does not take the copy. The original must not be acked. */
export class CopyRefusedError extends Error {
  constructor(queue: string, reason: string) {
    super(`${queue} does not take a copy: ${reason}`);
    this.name = "CopyRefusedError";
  }
}

/**
 * @param headers added to those of the message
 * @throws CopyRefusedError, or Error if the publisher is stopped
 */
export type SendCopy = (
  queue: string,
  message: ConsumeMessage,
  headers?: Readonly<Record<string, unknown>>,
) => Promise<void>;

export function createCopySender(
  publisher: ConfirmedPublisher,
  connection: EventConnection,
): SendCopy {
  const carryOut = async (step: CopyStep): Promise<unknown> => {
    if (step.do === "publish") return publisher.published(step.copy);
    if (step.do === "wait") return delay(backOff(step.tries));
    await connection.repair();
    return delay(backOff(step.tries, REPAIR_MS.first, REPAIR_MS.longest));
  };
  return async (queue, message, headers) => {
    const steps = copySteps(queue, message, headers);
    let next = steps.next();
    while (!next.done) next = steps.next(await carryOut(next.value));
    if (next.value !== undefined) throw new CopyRefusedError(queue, next.value);
  };
}
