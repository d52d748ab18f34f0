/** `replCommands()` for any Moleculer REPL, and the parts from which an application builds its own commands. */

export {
  type Arguments,
  type Ask,
  asked,
  type CommandDef,
  commandOf,
  defined,
  integerOption,
  kebab,
  numberOption,
  type Output,
  operatorId,
  pagingOf,
  type ReplCommand,
  stringOption,
  UsageError,
  verbOf,
} from "./command.ts";
export { type ReplOptions, replCommands } from "./commands.ts";
export { complete } from "./complete.ts";
export { type BulkCommands, dlqWith, type Many } from "./dlq.ts";
export { outbox } from "./outbox.ts";
export { queues } from "./queues.ts";
export { relay } from "./relay.ts";
export { age, away, cut, facts, more, table, when } from "./table.ts";
