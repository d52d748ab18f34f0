/** Counts the work that has failed for good or keeps failing, and waits for an operator. */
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

const KINDS = {
  dead_letters: "open dead letters",
  failed_jobs: "jobs that were given up",
  failing_jobs: "jobs that keep failing",
  failed_events: "events that can't be published",
};

export interface FailedWork {
  code: keyof typeof KINDS;
  service: string;
  count: number;
}

export async function countFailedWork({
  client,
  prefix,
}: Databases): Promise<FailedWork[]> {
  const all: FailedWork[] = [];
  for (const { service } of contracts) {
    const db = client.db(`${prefix}_${service}`);
    const letters = await db.collection(DEAD_LETTERS).countDocuments({ status: "open" });
    const jobs = await loadJobsState(db, service, new Date());
    const givenUp = jobs.reduce((sum, { failed = 0 }) => sum + failed, 0);
    const events = await db.collection<OutboxRow>(OUTBOX).countDocuments(FAILED_ROWS);
    const failing = jobs.some((kind) => kind.failing > 0)
      ? await db
          .collection(JOBS)
          .countDocuments({ failures: { $gte: TOO_MANY_FAILURES } })
      : 0;
    all.push(
      { code: "dead_letters", service, count: letters },
      { code: "failed_jobs", service, count: givenUp },
      { code: "failing_jobs", service, count: failing },
      { code: "failed_events", service, count: events },
    );
  }
  return all.filter(({ count }) => count > 0);
}

export function checkFailedWork(found: readonly FailedWork[]): string {
  if (found.length === 0) return "no dead letter, job or event waits for an operator";
  throw new Advice(
    found
      .map(({ code, service, count }) => `${service} has ${KINDS[code]}: ${count}`)
      .join(", "),
    "see their errors, and retry or discard them at /console (docs/operators/dead-letters.md)",
  );
}
