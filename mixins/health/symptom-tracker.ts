/**
 * Decides when a symptom, such as a queue without a consumer, is reported as a problem. That happens when the symptom
 * has lasted for a grace time without any progress. The problem ends when a check finds the symptom gone, but not when
 * a check is inconclusive.
 *
 * All times here are measured in periods of the relay's lease, which last 5 seconds by default.
 */
import { type Problem, type ProblemCode, toProblemKey } from "./problem.ts";

/**
 * How many lease periods a symptom must last before it is reported, 40 seconds by default. That is longer than the
 * restart of a node, or the election of a new primary.
 */
export const DEFAULT_GRACE = 8;
/** A backlog counts as growing if it is larger now than this many lease periods ago. */
export const GROWTH_WINDOW = 10;
/**
 * How many lease periods a backlog must keep growing before it is reported. It exceeds `GROWTH_WINDOW`, because a
 * single burst looks like growth for that long.
 */
export const GROWTH_GRACE = 15;

export interface Symptom extends Problem {
  /**
   * A value that changes whenever the work makes progress, such as the number of finished jobs. A change restarts the
   * grace time.
   */
  progressMarker?: string;
  /** Distinguishes several symptoms of the same problem, for example by the node that has each symptom. */
  source?: string;
  /**
   * How many lease periods the symptom must last before it is reported. Default: `DEFAULT_GRACE`. Infinity means that
   * the work is slow but still within its time limit. The symptom's duration is then measured, but the symptom is not
   * reported.
   */
  gracePeriods?: number;
}

/**
 * Says that a check could not tell whether certain problems exist. Their symptoms then stay as they were after the
 * previous check.
 */
export interface Inconclusive {
  uncheckedCodes: readonly ProblemCode[];
  /** `subject` and `source` restrict which symptoms are meant. Without them, all symptoms with these codes are meant. */
  subject?: string;
  source?: string;
}

export type Finding = Symptom | Inconclusive;

export const isSymptom = (finding: Finding): finding is Symptom => "code" in finding;

interface TrackedSymptom {
  problem: Problem;
  source?: string;
  since: number;
  progressMarker?: string | undefined;
  isReported: boolean;
}

const covers = (
  inconclusive: Inconclusive,
  { problem: { code, subject }, source = inconclusive.source }: TrackedSymptom,
): boolean =>
  inconclusive.uncheckedCodes.includes(code) &&
  (inconclusive.subject ?? subject) === subject &&
  (inconclusive.source ?? source) === source;

export class SymptomTracker {
  /** The current symptoms, by problem and source. The key of a problem from the previous relay has no source. */
  #tracked = new Map<string, TrackedSymptom>();

  /**
   * @param previousProblems the problems that the previous relay has reported. If the first check finds their symptoms
   * again, they stay reported without a new grace time.
   */
  constructor(previousProblems: readonly Problem[] = []) {
    for (const problem of previousProblems)
      this.#tracked.set(toProblemKey(problem), {
        problem,
        since: Number.MIN_SAFE_INTEGER,
        isReported: true,
      });
  }

  /**
   * Records the results of a check, and returns the problems to report.
   * @param findings all results of this check. A symptom that is neither listed nor covered by an inconclusive result
   * has ended.
   */
  update(findings: readonly Finding[], now: number): Problem[] {
    const inconclusiveFindings = findings.filter(
      (finding) => "uncheckedCodes" in finding,
    );
    const tracked = new Map(
      [...this.#tracked].filter(([, entry]) =>
        inconclusiveFindings.some((inconclusive) => covers(inconclusive, entry)),
      ),
    );
    for (const symptom of findings.filter(isSymptom)) {
      const {
        progressMarker,
        source = "",
        gracePeriods = DEFAULT_GRACE,
        ...problem
      } = symptom;
      const key = toProblemKey(problem);
      const previous = this.#tracked.get(`${key} ${source}`);
      const initialSince = this.#tracked.get(key)?.since ?? now;
      const since =
        previous && previous.progressMarker === progressMarker
          ? previous.since
          : initialSince;
      const isReported = now - since >= gracePeriods;
      tracked.set(`${key} ${source}`, {
        problem,
        source,
        since,
        progressMarker,
        isReported,
      });
    }
    this.#tracked = tracked;
    const problems = [...tracked.values()].flatMap((entry) =>
      entry.isReported ? entry.problem : [],
    );
    return [
      ...new Map(problems.map((problem) => [toProblemKey(problem), problem])).values(),
    ];
  }
}

export type Trend = "growing" | "steady" | "shrinking";

/** Remembers the recent sizes of several backlogs, to tell whether each one is growing. */
export class Backlogs {
  readonly #samples = new Map<string, { at: number; size: number }[]>();

  /** Records the current size of a backlog, and returns its trend. A backlog that was empty before counts as growing. */
  measure(name: string, size: number, now: number): Trend {
    const recentSamples = (this.#samples.get(name) ?? []).filter(
      ({ at }) => now - at <= GROWTH_WINDOW,
    );
    this.#samples.set(name, size === 0 ? [] : [...recentSamples, { at: now, size }]);
    const oldestSize = recentSamples[0]?.size ?? 0;
    if (size > oldestSize) return "growing";
    return size > 0 && size === oldestSize ? "steady" : "shrinking";
  }
}
