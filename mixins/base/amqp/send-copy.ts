/**
 * Sends a copy of a received message to one queue, and waits for RabbitMQ's confirm. The caller acknowledges the
 * original afterwards.
 */
import { setTimeout as delay } from "node:timers/promises";
import type { ConsumeMessage } from "amqplib";
import { backOff } from "../util/time/back-off.ts";
import type { EventConnection } from "./connection.ts";
import { type CopyStep, copySteps } from "./copy-steps.ts";
import type { ConfirmedPublisher } from "./publisher.ts";

/** The first and the longest pause after a missing queue was declared again, before the copy is resent. */
const REDECLARE_PAUSE_MS = { first: 1_000, longest: 30_000 };

/**
 * Thrown if a queue does not accept the copy of a message. The original must then not be acknowledged, or the message
 * would be lost.
 */
export class CopyRefusedError extends Error {
  constructor(queue: string, reason: string) {
    super(`${queue} does not take a copy: ${reason}`);
    this.name = "CopyRefusedError";
  }
}

/**
 * Sends a copy of the message to `queue`, and resolves when RabbitMQ has confirmed it.
 * @param headers are added to the message's own headers
 * @throws CopyRefusedError if the queue does not accept the copy, or an Error if the publisher is stopped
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
  const execute = async (step: CopyStep): Promise<unknown> => {
    if (step.do === "publish") return publisher.publishAndWait(step.copy);
    if (step.do === "wait") return delay(backOff(step.tries));
    await connection.repair();
    return delay(
      backOff(step.tries, REDECLARE_PAUSE_MS.first, REDECLARE_PAUSE_MS.longest),
    );
  };
  return async (queue, message, headers) => {
    const steps = copySteps(queue, message, headers);
    let next = steps.next();
    while (!next.done) next = steps.next(await execute(next.value));
    if (next.value !== undefined) throw new CopyRefusedError(queue, next.value);
  };
}
