/**
 * Retries the startup steps that use MongoDB, such as creating indexes and running migrations. An election, a lost
 * connection, or a conflict with another starting node must not end the process.
 */
import { setTimeout as delay } from "node:timers/promises";
import type { ServiceBroker } from "moleculer";
import {
  isAuthFailure,
  isTransient,
  messageOfError,
} from "../base/util/errors/failure.ts";
import { backOff } from "../base/util/time/back-off.ts";

/** The pauses between this many attempts add up to 16 s, which is longer than a MongoDB election. */
const MAX_ATTEMPTS = 7;

/**
 * For each broker, the controller that aborts its start when the broker is stopped. Otherwise a start that waits for a
 * server would continue after the stop, once that server is back.
 */
const startControllers = new WeakMap<ServiceBroker, AbortController>();

export function beginStart(broker: ServiceBroker): AbortSignal {
  const controller = new AbortController();
  startControllers.set(broker, controller);
  return controller.signal;
}

export function abortStart(broker: ServiceBroker): void {
  startControllers
    .get(broker)
    ?.abort(new Error("The broker was stopped while it started."));
}

/**
 * Runs a startup step, and retries it after transient errors, so `step` must be idempotent.
 * @throws a permanent error immediately, and a transient error after the last attempt
 */
export async function startStep(
  broker: ServiceBroker,
  step: () => Promise<void> | undefined,
): Promise<void> {
  const signal = startControllers.get(broker)?.signal;
  for (let attempt = 1; ; attempt++) {
    try {
      return await step();
    } catch (error) {
      if (attempt === MAX_ATTEMPTS || !isTransient(error) || isAuthFailure(error))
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
