/**
 * Decides when a symptom, such as a queue without a consumer, is reported as a problem. That happens when the symptom
 * has lasted for a grace time without any progress. The problem ends when a check finds the symptom gone, but not when
 * a check is inconclusive.
 *
 * All times here are measured in periods of the relay's lease, which last 5 seconds by default.
 */
import { type Problem, type ProblemCode, toProblemKey } from "./problem.ts";

/**
 * How long a symptom, such as a queue without a consumer, must last before it is reported as a problem. The unit is the
 * lease period (5 seconds by default), so this is 40 seconds. That is longer than the restart of a node, or the
 * election of a new primary.
 */
export const DEFAULT_GRACE_PERIODS = 8;
/** A backlog counts as growing if it is larger now than this many lease periods (5 seconds each by default) ago. */
export const GROWTH_WINDOW_PERIODS = 10;
/**
 * How many lease periods (5 seconds each by default) a backlog must keep growing before it is reported. This is longer
 * than `GROWTH_WINDOW_PERIODS`, because after a single burst, the backlog counts as growing for that long.
 */
export const GROWTH_GRACE_PERIODS = 15;

export interface Symptom extends Problem {
  /**
   * A value that changes whenever the work makes progress, such as the number of finished jobs. The symptom is reported
   * only if this value stays the same for `gracePeriods`.
   */
  progressMarker?: string;
  /** Distinguishes several symptoms of the same problem, for example by the node that has each symptom. */
  source?: string;
  /**
   * How many lease periods (5 seconds each by default) the symptom must last before it is reported. The default is
   * `DEFAULT_GRACE_PERIODS`. With Infinity, its duration is tracked but it is not reported. That is used for work that
   * is slow but still within its time limit.
   */
  gracePeriods?: number;
}

/**
 * Says that a check could not tell whether certain problems exist. Their symptoms then stay as they were after the
 * previous check.
 */
export interface InconclusiveCheck {
  uncheckedCodes: readonly ProblemCode[];
  /**
   * If `subject` or `source` is set, only the symptoms with that value were left unchecked. Otherwise all symptoms with
   * the codes in `uncheckedCodes` were.
   */
  subject?: string;
  source?: string;
}

export type Finding = Symptom | InconclusiveCheck;

export const isSymptom = (finding: Finding): finding is Symptom => "code" in finding;

interface TrackedSymptom {
  problem: Problem;
  source?: string;
  unchangedSince: number;
  progressMarker?: string | undefined;
  isReported: boolean;
}

const coversSymptom = (
  inconclusiveCheck: InconclusiveCheck,
  { problem: { code, subject }, source = inconclusiveCheck.source }: TrackedSymptom,
): boolean =>
  inconclusiveCheck.uncheckedCodes.includes(code) &&
  (inconclusiveCheck.subject ?? subject) === subject &&
  (inconclusiveCheck.source ?? source) === source;

export class SymptomTracker {
  /**
   * The current symptoms. The key consists of the problem's code and subject, and the symptom's `source`, such as a
   * node. Problems that were taken over from the previously active relay have no `source` in their key.
   */
  #trackedSymptoms = new Map<string, TrackedSymptom>();

  /**
   * @param previousProblems the problems that the previous relay has reported. If the first check finds their symptoms
   * again, they stay reported without a new grace time.
   */
  constructor(previousProblems: readonly Problem[] = []) {
    for (const problem of previousProblems)
      this.#trackedSymptoms.set(toProblemKey(problem), {
        problem,
        unchangedSince: Number.MIN_SAFE_INTEGER,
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
    const trackedSymptoms = new Map(
      [...this.#trackedSymptoms].filter(([, entry]) =>
        inconclusiveFindings.some((inconclusiveCheck) =>
          coversSymptom(inconclusiveCheck, entry),
        ),
      ),
    );
    for (const symptom of findings.filter(isSymptom)) {
      const {
        progressMarker,
        source = "",
        gracePeriods = DEFAULT_GRACE_PERIODS,
        ...problem
      } = symptom;
      const key = toProblemKey(problem);
      const previousSymptom = this.#trackedSymptoms.get(`${key} ${source}`);
      const initialSince = this.#trackedSymptoms.get(key)?.unchangedSince ?? now;
      const unchangedSince =
        previousSymptom && previousSymptom.progressMarker === progressMarker
          ? previousSymptom.unchangedSince
          : initialSince;
      const isReported = now - unchangedSince >= gracePeriods;
      trackedSymptoms.set(`${key} ${source}`, {
        problem,
        source,
        unchangedSince,
        progressMarker,
        isReported,
      });
    }
    this.#trackedSymptoms = trackedSymptoms;
    const problems = [...trackedSymptoms.values()].flatMap((entry) =>
      entry.isReported ? entry.problem : [],
    );
    return [
      ...new Map(problems.map((problem) => [toProblemKey(problem), problem])).values(),
    ];
  }
}

export type Trend = "growing" | "steady" | "shrinking";

/** Remembers the recent sizes of several backlogs, to tell whether each one is growing. */
export class BacklogTrends {
  readonly #samples = new Map<string, { at: number; size: number }[]>();

  /** Records the current size of a backlog, and returns its trend. A backlog that was empty before counts as growing. */
  measure(name: string, size: number, now: number): Trend {
    const recentSamples = (this.#samples.get(name) ?? []).filter(
      ({ at }) => now - at <= GROWTH_WINDOW_PERIODS,
    );
    this.#samples.set(name, size === 0 ? [] : [...recentSamples, { at: now, size }]);
    const oldestSize = recentSamples[0]?.size ?? 0;
    if (size > oldestSize) return "growing";
    return size > 0 && size === oldestSize ? "steady" : "shrinking";
  }
}
