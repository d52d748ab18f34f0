/**
 * Steps of a start that use MongoDB: indexes, migrations, first documents. An election, a lost connection or a conflict
 * with a node that starts at the same moment must not end the process.
 */
import { setTimeout as delay } from "node:timers/promises";
import type { ServiceBroker } from "moleculer";
import { isAuthFailure, isTransient, messageOfError } from "../util/errors/failure.ts";
import { backOff } from "../util/time/back-off.ts";

/** The pauses between them add up to 16 s, which is longer than an election. */
const ATTEMPTS = 7;

/** Ends a start that still waits for a server. It would otherwise go on after the stop, when the server is back. */
const starts = new WeakMap<ServiceBroker, AbortController>();

export function beginStart(broker: ServiceBroker): AbortSignal {
  const starting = new AbortController();
  starts.set(broker, starting);
  return starting.signal;
}

export function endStart(broker: ServiceBroker): void {
  starts.get(broker)?.abort(new Error("The broker was stopped while it started."));
}

/** `step` must be idempotent. @throws at once what waiting can't cure, else the error of the last attempt */
export async function startStep(
  broker: ServiceBroker,
  step: () => Promise<void> | undefined,
): Promise<void> {
  const signal = starts.get(broker)?.signal;
  for (let attempt = 1; ; attempt++) {
    try {
      return await step();
    } catch (error) {
      if (attempt === ATTEMPTS || !isTransient(error) || isAuthFailure(error))
        throw error;
      signal?.throwIfAborted();
      broker
        .getLogger("MONGO")
        .warn(`A step of the start failed (${messageOfError(error)}); trying again.`);
      await delay(backOff(attempt - 1), undefined, { signal }).catch(() =>
        signal?.throwIfAborted(),
      );
    }
  }
}
