/**
 * The statuses of a bulk operation, each with the statuses that can follow. An operation is first `selecting`, while it
 * stores the ids of its dead letters. It is then `running`, while it changes them, and finally `done`.
 *
 * An operator or too many failures can make it `paused` until it is resumed. When an operator stops it, it is
 * `stopping` until the current step has finished, and then `stopped`.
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
