/** Checks the options of a handler, and lists the retry queues that they need. */
import { isAsyncFunction } from "node:util/types";
import { SetupError } from "../util/errors/setup-error.ts";
import { warnOfUnknownOptions } from "../util/process/warnings.ts";
import type { EventHandler, Handlers } from "./handler.ts";
import { HANDLER_TIMEOUT_MS } from "./handler-timeout.ts";
import { selectWaitDelays } from "./retry-policy.ts";

/** An ordered service holds a waiting message, which RabbitMQ takes back after 30 minutes. */
const MAX_HELD_S = 900;

const OPTIONS: readonly (keyof EventHandler)[] = [
  "handle",
  "handleAll",
  "when",
  "batch",
  "lingerMs",
  "interactive",
  "foreign",
  "pure",
  "timeoutMs",
  "retryDelaysSeconds",
  "isFinal",
  "onDeadLetter",
];

const isBetween = (value: unknown, least: number, most: number): boolean =>
  typeof value === "number" && value >= least && value <= most;

/** A condition must not be async, because its promise would always count as true. */
const isCondition = (value: unknown): boolean =>
  !value || (typeof value === "function" && !isAsyncFunction(value));

/** @throws SetupError */
export function checkHandlerOptions(
  handler: EventHandler,
  about: string,
  isOrdered: boolean,
): void {
  const {
    timeoutMs = HANDLER_TIMEOUT_MS,
    retryDelaysSeconds: delays = [],
    isFinal,
    when,
  } = handler;
  warnOfUnknownOptions(about, handler, OPTIONS);
  const wrong = (option: string, remedy: string): SetupError =>
    new SetupError(`${about} has a wrong ${option}`, remedy);
  if (!isBetween(timeoutMs, 1, HANDLER_TIMEOUT_MS))
    throw wrong(
      "timeoutMs",
      `give milliseconds from 1 to ${HANDLER_TIMEOUT_MS}, and move longer work to a job`,
    );
  if (!Array.isArray(delays) || !delays.every((one) => isBetween(one, 0.001, 86_400)))
    throw wrong(
      "retryDelaysSeconds",
      "list seconds from 0.001 to 86400, such as [10, 60, 600]",
    );
  if (isOrdered && delays.reduce((sum, one) => sum + one, 0) > MAX_HELD_S)
    throw wrong(
      "retryDelaysSeconds",
      `in an ordered service, let them add up to at most ${MAX_HELD_S}`,
    );
  for (const option of ["handleAll", "onDeadLetter"] as const)
    if (handler[option] && typeof handler[option] !== "function")
      throw wrong(option, "make it an async function");
  if (!isCondition(when))
    throw wrong(
      "when",
      "make it a function that is not async, such as (payload) => payload.total > 0",
    );
  if (!isCondition(isFinal))
    throw wrong(
      "isFinal",
      'make it a function that is not async, such as (error) => error.code === "NO_STOCK"',
    );
}

/** The delays for which a service needs retry queues besides those of `usual`. */
export function listExtraDelays(handlers: Handlers, usual: readonly number[]): number[] {
  const own = Object.values(handlers).flatMap((handler) =>
    typeof handler === "function" ? [] : (handler.retryDelaysSeconds ?? []),
  );
  return [...new Set([...own, ...selectWaitDelays(usual)])].filter(
    (one) => !usual.includes(one),
  );
}
