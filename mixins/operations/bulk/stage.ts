/** Controls a cautious bulk replay: canary first, limited rate, automatic pause after failures. */

import type { Answer } from "../../dead-letters/action-schemas.ts";
import { MOST_IN_STEP } from "../../dead-letters/bulk-action-schemas.ts";
import { later } from "../../util/time/clock.ts";

export interface Stage {
  /** Maximum number of letters per second. */
  rate: number | null;
  /** Number of letters to replay first; the others wait until these are handled. */
  canary: number | null;
  /** Pause after this many replayed letters have failed again. */
  stopAfterFailures: number | null;
  /** Failures before the last resume, which no longer count. */
  forgiven: number;
  /** Earliest time for the next letters, according to the rate. */
  nextAt: Date | null;
}

export type Gate =
  /** @param most number of letters that may be sent now */
  | { kind: "go"; most: number }
  | { kind: "wait"; until: Date }
  | { kind: "pause"; note: string };

export const OPEN_GATE: Gate = { kind: "go", most: MOST_IN_STEP };

const LOOK_AGAIN_MS = 500;
/** Failures return after 15 s. This limits how many letters are sent in the meantime. */
const MOST_UNDER_WAY = 500;
/** Letters without a result after this time need an operator. Milliseconds. */
const NO_OUTCOME_MS = 3_600_000;

type Became = Pick<Answer<"tally">, "open" | "replaying" | "resolved">;

/** @param became results of the letters sent so far @param progressAt last progress of the operation */
export function gateOf(stage: Stage, became: Became, progressAt: Date, now: Date): Gate {
  const { canary, stopAfterFailures, nextAt } = stage;
  const failed = became.open - stage.forgiven;
  const missing = Math.max(0, (canary ?? 0) - became.resolved);
  if (missing > 0 && failed > 0)
    return {
      kind: "pause",
      note: `${lettersFailed(failed)} before the canary was handled.`,
    };
  if (stopAfterFailures !== null && failed >= stopAfterFailures)
    return {
      kind: "pause",
      note: `${lettersFailed(failed)}. Fix the cause, then resume or stop the operation.`,
    };
  if (nextAt !== null && nextAt > now) return { kind: "wait", until: nextAt };
  const most = missing > 0 ? missing - became.replaying : roomOf(stage, became);
  if (most > 0)
    return { kind: "go", most: Math.min(most, MOST_IN_STEP, portionOf(stage)) };
  if (now.getTime() - progressAt.getTime() > NO_OUTCOME_MS)
    return {
      kind: "pause",
      note: `${became.replaying} letters have had no result for an hour. Check whether their service is consuming.`,
    };
  return { kind: "wait", until: later(now, LOOK_AGAIN_MS) };
}

const lettersFailed = (count: number): string =>
  count === 1
    ? "One replayed letter has failed again"
    : `${count} replayed letters have failed again`;

const roomOf = ({ stopAfterFailures }: Stage, { replaying }: Became): number =>
  stopAfterFailures === null ? MOST_IN_STEP : MOST_UNDER_WAY - replaying;

/** The letters of one second. */
const portionOf = ({ rate }: Stage): number =>
  rate === null ? MOST_IN_STEP : Math.max(1, Math.floor(rate));

/** The state after `count` letters were sent. */
export const paced = (stage: Stage, count: number, now: Date): Stage =>
  stage.rate === null
    ? stage
    : { ...stage, nextAt: later(now, (count / stage.rate) * 1000) };
