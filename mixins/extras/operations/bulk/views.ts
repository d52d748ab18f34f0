/** Converts a stored bulk operation to the response that operators get. */

import type { BulkDoc, ServiceProgress } from "./repository.ts";
import type { BulkView } from "./schemas.ts";

export function toBulkView(doc: BulkDoc): BulkView {
  const sum = (field: "expected" | "selected" | "done" | "refused") =>
    doc.shares.reduce((total, share) => total + share[field], 0);
  const [selected, done, refused] = [sum("selected"), sum("done"), sum("refused")];
  return {
    id: doc._id,
    version: doc.version,
    createdAt: doc.createdAt.toISOString(),
    updatedAt: doc.updatedAt.toISOString(),
    verb: doc.verb,
    status: doc.status,
    filter: doc.filter,
    named: doc.filter ? null : sum("expected"),
    limit: doc.limit,
    until: doc.until.toISOString(),
    reason: doc.reason,
    dryRun: doc.dryRun,
    newEventId: doc.newEventId,
    force: doc.force,
    rate: doc.stage?.rate ?? null,
    canary: doc.stage?.canary ?? null,
    stopAfterFailures: doc.stage?.stopAfterFailures ?? null,
    expected: sum("expected"),
    selected,
    done,
    refused,
    left: selected - done - refused,
    refusals: doc.refusals,
    services: doc.shares.map(toShareView),
    unavailable: doc.unavailable,
    startedBy: doc.startedBy,
    pausedBy: doc.pausedBy ?? null,
    stoppedBy: doc.stoppedBy,
    note: doc.note,
    endedAt: doc.endedAt?.toISOString() ?? null,
  };
}

const toShareView = ({
  service,
  expected,
  selected,
  done,
  refused,
  away,
}: ServiceProgress) => ({
  service,
  expected,
  selected,
  done,
  refused,
  away: away && { since: away.since.toISOString(), message: away.message },
});
