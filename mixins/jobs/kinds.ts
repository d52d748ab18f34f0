/** The kinds of jobs as programs declare them, and their defaults. */

import { checkWhilePaused } from "../installation/pauses.ts";
import { messageOfError } from "../util/errors/failure.ts";
import { SetupError } from "../util/errors/setup-error.ts";
import { warnOfUnknownOptions, warnOnce } from "../util/process/warnings.ts";
import { backOff } from "../util/time/back-off.ts";
import type { AnyJobKind, Retry } from "./job.ts";

type Defaults = "retryAfter" | "giveUp";
export type DeclaredJobKind = Omit<AnyJobKind<never>, Defaults> &
  Partial<Pick<AnyJobKind<never>, Defaults>>;

/** With pauses that double from a second to an hour, these take about half a day. */
const MAX_FAILURES = 25;
/** The longest delay of Node's timers. */
const MAX_TIMEOUT_MS = 2 ** 31 - 1;

const MAX_CONCURRENCY = 1_000;

const OPTIONS = [
  "kind",
  "run",
  "timeoutMs",
  "concurrency",
  "perSecond",
  "repeat",
  "waitsFor",
  "whilePaused",
  "keepFailed",
  "retryAfter",
  "giveUp",
  "endTogether",
  // `jobKind` adds it.
  "job",
];

const DEFAULTS: Pick<AnyJobKind<never>, Defaults> = {
  retryAfter: (failures) =>
    failures < MAX_FAILURES ? backOff(failures - 1, 1_000, 3_600_000) : null,
  giveUp: () => undefined,
};

/** @throws SetupError */
export function completeKind(declared: DeclaredJobKind): AnyJobKind<never> {
  const { kind, run, timeoutMs = 1, concurrency = 1 } = declared;
  if (
    typeof kind !== "string" ||
    typeof run !== "function" ||
    !(timeoutMs > 0 && timeoutMs <= MAX_TIMEOUT_MS)
  )
    throw new SetupError(
      `The kind of job ${kind} has wrong options`,
      `give it { kind: "name", async run(job) {…} }, and a timeoutMs from 1 to ${MAX_TIMEOUT_MS} if any`,
    );
  if (!Number.isInteger(concurrency) || concurrency < 1 || concurrency > MAX_CONCURRENCY)
    throw new SetupError(
      `The kind of job ${kind} has a wrong concurrency`,
      `give a whole number from 1 to ${MAX_CONCURRENCY}`,
    );
  checkWhilePaused(`The kind of job ${kind}`, declared.whilePaused);
  warnOfUnknownOptions(`The kind of job ${kind}`, declared, OPTIONS);
  const isComplete = declared.retryAfter && declared.giveUp;
  return (isComplete ? declared : { ...DEFAULTS, ...declared }) as AnyJobKind<never>;
}

/** @throws SetupError */
export function checkPerSecond(about: string, perSecond: unknown): void {
  if (typeof perSecond !== "number" || !(perSecond > 0))
    throw new SetupError(
      `${about} has a wrong perSecond`,
      "give a number above 0, such as 14, or 1 / 60 for one a minute",
    );
}

/** A mistake in `retryAfter` must neither end the job nor repeat it without a pause, so the default decides then. */
export async function planRetry(
  kind: Pick<AnyJobKind<never>, "kind" | "retryAfter">,
  ...args: Parameters<AnyJobKind<never>["retryAfter"]>
): Promise<Retry | null> {
  try {
    const retry = (await kind.retryAfter(...args)) ?? null;
    if (retry === null || Number.isFinite(typeof retry === "number" ? retry : retry.inMs))
      return retry;
    throw new TypeError("It must return milliseconds, or null to give up.");
  } catch (error) {
    warnOnce(
      "BACKBONE_WRONG_RESULT",
      `retryAfter of the kind of job ${kind.kind} has failed, so the default applies: ${messageOfError(error)}`,
    );
    return DEFAULTS.retryAfter(...args);
  }
}
