/** Exports `replCommands()` for a Moleculer REPL, and the helpers with which an application defines its own commands. */

export { bulkCommands } from "../operations/repl/bulk.ts";
export {
  type Arguments,
  type Ask,
  type CommandDef,
  createReplCommand,
  integerOption,
  type Output,
  omitUndefined,
  operatorId,
  type ReplCommand,
  selectVerb,
  stringOption,
  toOutput,
  UsageError,
} from "../operations/repl/command.ts";
export { replCommands } from "../operations/repl/commands.ts";
export { complete } from "../operations/repl/complete.ts";
export { createDlqCommand } from "../operations/repl/dlq.ts";
export { eventTypes, retire } from "../operations/repl/installation.ts";
export { jobs } from "../operations/repl/jobs.ts";
export { monitor } from "../operations/repl/monitor.ts";
export { outbox } from "../operations/repl/outbox.ts";
export { pauseCommands } from "../operations/repl/pauses.ts";
export { queues } from "../operations/repl/queues.ts";
export { relay } from "../operations/repl/relay.ts";
export {
  type Column,
  formatAge,
  formatFields,
  formatTable,
  formatTime,
  formatUnavailable,
  truncate,
} from "../operations/repl/table.ts";
