/** Exports `replCommands()` for a Moleculer REPL, and the helpers with which an application defines its own commands. */

export { bindReplEvaluator } from "../../extras/operations/repl/bind-evaluator.ts";
export { bulkCommands } from "../../extras/operations/repl/bulk.ts";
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
} from "../../extras/operations/repl/command.ts";
export { replCommands } from "../../extras/operations/repl/commands.ts";
export { complete } from "../../extras/operations/repl/complete.ts";
export { createDlqCommand } from "../../extras/operations/repl/dlq.ts";
export { createEventCommand } from "../../extras/operations/repl/event.ts";
export { eventTypes, retire } from "../../extras/operations/repl/installation.ts";
export { jobs } from "../../extras/operations/repl/jobs.ts";
export { monitor } from "../../extras/operations/repl/monitor.ts";
export { outbox } from "../../extras/operations/repl/outbox.ts";
export { pauseCommands } from "../../extras/operations/repl/pauses.ts";
export { queues } from "../../extras/operations/repl/queues.ts";
export { relay } from "../../extras/operations/repl/relay.ts";
export { request } from "../../extras/operations/repl/request.ts";
export {
  type Column,
  formatAge,
  formatFields,
  formatTable,
  formatTime,
  formatUnavailable,
  truncate,
} from "../../extras/operations/repl/table.ts";
