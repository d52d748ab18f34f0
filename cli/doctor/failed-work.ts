/**
 * Counts the dead letters, jobs and events that need an operator, because they have failed permanently or keep failing.
 */
import {
  DEAD_LETTERS,
  FAILED_ROWS,
  JOBS,
  loadJobsState,
  OUTBOX,
  type OutboxRow,
  TOO_MANY_FAILURES,
} from "#backbone/operations";
import { contracts } from "../../services/contracts.ts";
import type { Databases } from "../installation/transaction.ts";
import { Advice } from "../terminal/report.ts";

const LABELS = {
  dead_letters: "open dead letters",
  failed_jobs: "jobs that were given up",
  failing_jobs: "jobs that keep failing",
  failed_events: "events that can't be published",
};

export interface FailedWork {
  code: keyof typeof LABELS;
  service: string;
  count: number;
}

export async function countFailedWork({
  client,
  prefix,
}: Databases): Promise<FailedWork[]> {
  const counts: FailedWork[] = [];
  for (const { service } of contracts) {
    const db = client.db(`${prefix}_${service}`);
    const deadLetterCount = await db
      .collection(DEAD_LETTERS)
      .countDocuments({ status: "open" });
    const jobs = await loadJobsState(db, service, new Date());
    const failedJobCount = jobs.reduce((sum, { failed = 0 }) => sum + failed, 0);
    const failedEventCount = await db
      .collection<OutboxRow>(OUTBOX)
      .countDocuments(FAILED_ROWS);
    const failingJobCount = jobs.some((kind) => kind.failing > 0)
      ? await db
          .collection(JOBS)
          .countDocuments({ failures: { $gte: TOO_MANY_FAILURES } })
      : 0;
    counts.push(
      { code: "dead_letters", service, count: deadLetterCount },
      { code: "failed_jobs", service, count: failedJobCount },
      { code: "failing_jobs", service, count: failingJobCount },
      { code: "failed_events", service, count: failedEventCount },
    );
  }
  return counts.filter(({ count }) => count > 0);
}

export function checkFailedWork(failedWork: readonly FailedWork[]): string {
  if (failedWork.length === 0)
    return "no dead letter, job or event waits for an operator";
  throw new Advice(
    failedWork
      .map(({ code, service, count }) => `${service} has ${LABELS[code]}: ${count}`)
      .join(", "),
    "see their errors, and retry or discard them at /console (docs/operators/operations.md#dead-letters)",
  );
}
