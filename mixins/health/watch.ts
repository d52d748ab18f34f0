/**
 * The one measure of progress: a symptom becomes a problem when it has lasted for some time, and its marker has not moved.
 * It ends when a look finds it gone, never because a look can't tell.
 * Times are counted in leases of the relay, which is 5 s by default.
 */
import { type Problem, type ProblemCode, toProblemKey } from "./problem.ts";

/** Longer than the restart of a node, or an election. */
export const PATIENCE = 8;
/** A backlog grows if it is larger than this long ago. */
export const GROWTH_WINDOW = 10;
/** Longer than the window, within which a single burst looks like growth. */
export const GROWTH_PATIENCE = 15;

export interface Symptom extends Problem {
  /** Changes whenever the work moves. */
  marker?: string;
  /** Tells apart symptoms of the same problem, such as those of two nodes. */
  source?: string;
  /** Default: `PATIENCE`. It is infinite while slow work is within its limits, whose time keeps counting. */
  patience?: number;
}

/** What a look can't tell. These symptoms and problems stay as they were. */
export interface Gap {
  unknown: readonly ProblemCode[];
  /** Default of both: all. */
  subject?: string;
  source?: string;
}

export type Finding = Symptom | Gap;

export const isSymptom = (finding: Finding): finding is Symptom => "code" in finding;

interface Seen {
  problem: Problem;
  source?: string;
  since: number;
  marker?: string | undefined;
  isReported: boolean;
}

const hides = (
  gap: Gap,
  { problem: { code, subject }, source = gap.source }: Seen,
): boolean =>
  gap.unknown.includes(code) &&
  (gap.subject ?? subject) === subject &&
  (gap.source ?? source) === source;

export class Watch {
  /** By problem and source. What is inherited has no source. */
  #seen = new Map<string, Seen>();

  /** @param inherited what the previous relay has reported; it stays a problem if the first look finds its symptom */
  constructor(inherited: readonly Problem[] = []) {
    for (const problem of inherited)
      this.#seen.set(toProblemKey(problem), {
        problem,
        since: Number.MIN_SAFE_INTEGER,
        isReported: true,
      });
  }

  /** @param findings all that there are now */
  update(findings: readonly Finding[], now: number): Problem[] {
    const gaps = findings.filter((one) => "unknown" in one);
    const seen = new Map(
      [...this.#seen].filter(([, one]) => gaps.some((gap) => hides(gap, one))),
    );
    for (const symptom of findings.filter(isSymptom)) {
      const { marker, source = "", patience = PATIENCE, ...problem } = symptom;
      const key = toProblemKey(problem);
      const before = this.#seen.get(`${key} ${source}`);
      const start = this.#seen.get(key)?.since ?? now;
      const since = before && before.marker === marker ? before.since : start;
      const isReported = now - since >= patience;
      seen.set(`${key} ${source}`, { problem, source, since, marker, isReported });
    }
    this.#seen = seen;
    const reported = [...seen.values()].flatMap((one) =>
      one.isReported ? one.problem : [],
    );
    return [...new Map(reported.map((one) => [toProblemKey(one), one])).values()];
  }
}

export type Trend = "growing" | "steady" | "shrinking";

/** The recent sizes of backlogs. */
export class Backlogs {
  readonly #samples = new Map<string, { at: number; size: number }[]>();

  /** Records a size. A backlog that has just appeared counts as growing. */
  measure(name: string, size: number, now: number): Trend {
    const earlier = (this.#samples.get(name) ?? []).filter(
      ({ at }) => now - at <= GROWTH_WINDOW,
    );
    this.#samples.set(name, size === 0 ? [] : [...earlier, { at: now, size }]);
    const before = earlier[0]?.size ?? 0;
    if (size > before) return "growing";
    return size > 0 && size === before ? "steady" : "shrinking";
  }
}
