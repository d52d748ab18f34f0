/** The insides that tests of earlier releases import, and that have another name today. By the file that declared them. */
export const RENAMED: Record<string, Record<string, string>> = {
  "mixins/consumer/lessons.ts": { BatchLessons: "BatchBackoff" },
  "mixins/contracts/schema/paging.ts": { asItIs: "identity" },
  "mixins/contracts/schema/schema.ts": { compileDoor: "compileValidator" },
  "mixins/jobs/job.ts": { awayPauseMs: "unavailablePauseMs" },
  "mixins/relay/backlog-age.ts": { Backlog: "BacklogAge" },
  "mixins/relay/backlog.ts": { Backlog: "BacklogAge" },
  "mixins/relay/marker.ts": { Marker: "ReceiptWriter" },
  "mixins/relay/result-writer.ts": { ResultWriter: "ReceiptWriter" },
  "mixins/util/errors/failure.ts": { isPassing: "isTransient" },
};

/** The same for a member, which no import names. */
export const renameMembers = (source: string): string =>
  source.replaceAll("onMarked:", "onWritten:");
