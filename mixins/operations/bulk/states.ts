/**
 * selecting (storing the ids page by page) -> running (chunk by chunk) -> done. Both can be paused, by an operator or
 * automatically after failures, and resumed. stopping -> stopped, after the current chunk.
 */
export const BULK_STATES = {
  initial: ["selecting"],
  steps: {
    selecting: ["running", "paused", "stopping", "stopped", "done"],
    running: ["done", "paused", "stopping", "stopped"],
    paused: ["selecting", "running", "stopping"],
    stopping: ["stopped"],
    stopped: [],
    done: [],
  },
} as const;
export type BulkStatus = keyof typeof BULK_STATES.steps;
