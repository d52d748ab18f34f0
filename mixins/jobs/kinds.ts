/** The kinds of jobs as programs declare them, and their defaults. */
import { SetupError } from "../errors/setup-error.ts";
import { backOff } from "../time/back-off.ts";
import type { AnyJobKind } from "./job.ts";

type Defaults = "retryAfter" | "giveUp";
export type DeclaredJobKind = Omit<AnyJobKind<never>, Defaults> &
  Partial<Pick<AnyJobKind<never>, Defaults>>;

/** With pauses that double from a second to an hour, these take about half a day. */
const MAX_FAILURES = 25;
/** The longest delay of Node's timers. */
const MAX_TIMEOUT_MS = 2 ** 31 - 1;

const DEFAULTS: Pick<AnyJobKind<never>, Defaults> = {
  retryAfter: (failures) =>
    failures < MAX_FAILURES ? backOff(failures - 1, 1_000, 3_600_000) : null,
  giveUp: () => undefined,
};

/** @throws SetupError */
export function completeKind(declared: DeclaredJobKind): AnyJobKind<never> {
  const { kind, run, timeoutMs = 1 } = declared;
  if (
    typeof kind !== "string" ||
    typeof run !== "function" ||
    !(timeoutMs > 0 && timeoutMs <= MAX_TIMEOUT_MS)
  )
    throw new SetupError(
      `The kind of job ${kind} has wrong options`,
      `give it { kind: "name", async run(job) {…} }, and a timeoutMs from 1 to ${MAX_TIMEOUT_MS} if any`,
    );
  const isComplete = declared.retryAfter && declared.giveUp;
  return (isComplete ? declared : { ...DEFAULTS, ...declared }) as AnyJobKind<never>;
}
