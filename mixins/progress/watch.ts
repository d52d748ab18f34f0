/**
 * The one measure of progress: a symptom becomes a problem when it has lasted for some time, and its marker has not moved.
 * Times are counted in leases of the relay, which is 5 s by default.
 */
import { type Problem, toProblemKey } from "./problem.ts";

/** Longer than the restart of a node, or an election. */
export const PATIENCE = 8;
/** A backlog grows if it is larger than this long ago. */
const GROWTH_WINDOW = 10;
/** Longer than the window, within which a single burst looks like growth. */
export const GROWTH_PATIENCE = 15;

export interface Symptom extends Problem {
  /** Changes whenever the work moves. */
  marker?: string;
  /** Tells apart symptoms of the same problem, such as those of two nodes. */
  source?: string;
  /** Default: `PATIENCE`. */
  patience?: number;
  /** The work is slow, but within its limits. Its time keeps counting. */
  isExcused?: boolean;
}

interface Seen {
  since: number;
  marker: string | undefined;
}

export class Watch {
  #seen = new Map<string, Seen>();
  #inherited: ReadonlySet<string>;

  /** @param inherited what the previous relay has reported; it stays a problem if the first look finds its symptom */
  constructor(inherited: readonly Problem[] = []) {
    this.#inherited = new Set(inherited.map(toProblemKey));
  }

  /** @param symptoms all that there are now */
  update(symptoms: readonly Symptom[], now: number): Problem[] {
    const seen = new Map<string, Seen>();
    const problems = new Map<string, Problem>();
    for (const symptom of symptoms) {
      const { marker, source = "", patience = PATIENCE, isExcused, ...problem } = symptom;
      const key = toProblemKey(problem);
      const before = this.#seen.get(`${key} ${source}`);
      const start = this.#inherited.has(key) ? Number.NEGATIVE_INFINITY : now;
      const since = before && before.marker === marker ? before.since : start;
      seen.set(`${key} ${source}`, { since, marker });
      if (!isExcused && now - since >= patience) problems.set(key, problem);
    }
    this.#seen = seen;
    this.#inherited = new Set();
    return [...problems.values()];
  }
}

/** The recent sizes of backlogs. */
export class Backlogs {
  readonly #samples = new Map<string, { at: number; size: number }[]>();

  /** Records a size. A backlog that has just appeared counts as growing. */
  isGrowing(name: string, size: number, now: number): boolean {
    if (size === 0) {
      this.#samples.delete(name);
      return false;
    }
    const earlier = (this.#samples.get(name) ?? []).filter(
      ({ at }) => now - at <= GROWTH_WINDOW,
    );
    this.#samples.set(name, [...earlier, { at: now, size }]);
    return size > (earlier[0]?.size ?? 0);
  }
}
