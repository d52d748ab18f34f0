/** The insides that tests of earlier releases import, and that have another name today. By the file that declared them. */
export const RENAMED: Record<string, Record<string, string>> = {
  "mixins/consumer/lessons.ts": { BatchLessons: "BatchBackoff" },
  "mixins/contracts/schema/paging.ts": { asItIs: "identity" },
  "mixins/contracts/schema/schema.ts": { compileDoor: "compileValidator" },
  "mixins/jobs/job.ts": { awayPauseMs: "unavailablePauseMs" },
  "mixins/relay/marker.ts": { Marker: "ResultWriter" },
  "mixins/util/errors/failure.ts": { isPassing: "isTransient" },
};
