/** Runs the code of submissions, and tracks to which run a request belongs. */
import { forgetUnnamed, type Step, type Submission, setSteps } from "./submissions.ts";

export interface RunOptions {
  /** The user's decision about an edit: to keep only what has arrived, to add the edit to it, or to send it as a new one. */
  choice?: "keep" | "add" | "new" | undefined;
  /** Whether the user has been told that the submission's keys have expired. */
  isWarned?: boolean;
  /** Returns what the form showed at the click. It must be JSON. */
  getSnapshot?: () => unknown;
}

/** One execution of a submission's code. */
export interface Run extends RunOptions {
  submission: Submission;
  routes: string[];
  parts: string[];
  visited: Set<Step>;
  isWaiting: boolean;
  hadArrived: boolean;
}

/** The runs that have not ended. The one that was active last is at the end. */
const runs = new Set<Run>();
const lastOutcomes = new WeakMap<Submission, Promise<boolean>>();

/**
 * Runs the code of a submission, after its earlier runs have ended. The submission ends if the code succeeds.
 * @param work is told whether it has waited for a run that succeeded
 * @returns whether a request of unknown outcome has turned out to have arrived before
 */
export async function runSubmission(
  submission: Submission,
  work: (isAfterSuccess: boolean) => unknown,
  options: RunOptions = {},
): Promise<boolean> {
  const run: Run = {
    ...options,
    submission,
    routes: [],
    parts: [],
    visited: new Set(),
    isWaiting: false,
    hadArrived: false,
  };
  async function start(isAfterSuccess: boolean): Promise<void> {
    runs.add(run);
    try {
      await work(isAfterSuccess);
    } finally {
      runs.delete(run);
    }
    setSteps(submission, []);
    if (run.routes.length > 0) forgetUnnamed();
  }
  const running = lastOutcomes.get(submission)?.then(start) ?? start(false);
  const outcome = running.then(
    () => true,
    () => false,
  );
  lastOutcomes.set(submission, outcome);
  await outcome;
  if (lastOutcomes.get(submission) === outcome) lastOutcomes.delete(submission);
  await running;
  return run.hadArrived;
}

/** Returns a promise for the end of the submission's last run, if that has not ended. It never rejects. */
export const findRunEnd = (submission: Submission): Promise<unknown> | undefined =>
  lastOutcomes.get(submission);

/**
 * Returns the run whose code is executing. Browsers have no asynchronous context, and a slow upload may go on while the
 * user sends another form. But a run sends one request at a time, so it is the latest one that waits for nothing.
 */
export const findRun = (): Run | undefined =>
  [...runs].findLast(({ isWaiting }) => !isWaiting);

/** Waits for slow work inside a submission, so that the requests of other submissions are not taken for its own. */
export async function waitInRun<T>(work: Promise<T>, run = findRun()): Promise<T> {
  if (!run) return work;
  run.isWaiting = true;
  try {
    return await work;
  } finally {
    run.isWaiting = false;
    if (runs.delete(run)) runs.add(run);
  }
}
