/** Converts bulk operations to what operators see. */

import type { BulkDoc, Share } from "./repository.ts";
import type { BulkView } from "./schemas.ts";

export function bulkView(doc: BulkDoc): BulkView {
  const {
    verb,
    status,
    filter,
    limit,
    reason,
    dryRun,
    newEventId,
    force,
    refusals,
    startedBy,
    stoppedBy,
    note,
  } = doc;
  const sum = (field: "expected" | "selected" | "done" | "refused") =>
    doc.shares.reduce((total, share) => total + share[field], 0);
  const [selected, done, refused] = [sum("selected"), sum("done"), sum("refused")];
  return {
    id: doc._id,
    version: doc.version,
    createdAt: doc.createdAt.toISOString(),
    updatedAt: doc.updatedAt.toISOString(),
    verb,
    status,
    filter,
    named: filter ? null : sum("expected"),
    limit,
    until: doc.until.toISOString(),
    reason,
    dryRun,
    newEventId,
    force,
    rate: doc.stage?.rate ?? null,
    canary: doc.stage?.canary ?? null,
    stopAfterFailures: doc.stage?.stopAfterFailures ?? null,
    expected: sum("expected"),
    selected,
    done,
    refused,
    left: selected - done - refused,
    refusals,
    services: doc.shares.map(shareView),
    unavailable: doc.unavailable,
    startedBy,
    pausedBy: doc.pausedBy ?? null,
    stoppedBy,
    note,
    endedAt: doc.endedAt?.toISOString() ?? null,
  };
}

const shareView = ({ service, expected, selected, done, refused, away }: Share) => ({
  service,
  expected,
  selected,
  done,
  refused,
  away: away && { since: away.since.toISOString(), message: away.message },
});
