/** What earlier releases exported from the entry `/repl`. These names keep working, and nothing is added here. */

export {
  /** @deprecated */ type Arguments,
  /** @deprecated */ type Ask,
  /** @deprecated */ asked,
  /** @deprecated */ type CommandDef,
  /** @deprecated */ commandOf,
  /** @deprecated */ defined,
  /** @deprecated */ integerOption,
  /** @deprecated */ kebab,
  /** @deprecated */ numberOption,
  /** @deprecated */ type Output,
  /** @deprecated */ operatorId,
  /** @deprecated */ pagingOf,
  /** @deprecated */ type ReplCommand,
  /** @deprecated */ stringOption,
  /** @deprecated */ UsageError,
  /** @deprecated */ verbOf,
} from "../operations/repl/command.ts";
export { /** @deprecated */ complete } from "../operations/repl/complete.ts";
export {
  /** @deprecated */ type BulkCommands,
  /** @deprecated */ dlqWith,
  /** @deprecated */ type Many,
} from "../operations/repl/dlq.ts";
export { /** @deprecated */ outbox } from "../operations/repl/outbox.ts";
export { /** @deprecated */ queues } from "../operations/repl/queues.ts";
export { /** @deprecated */ relay } from "../operations/repl/relay.ts";
export {
  /** @deprecated */ age,
  /** @deprecated */ away,
  /** @deprecated */ cut,
  /** @deprecated */ facts,
  /** @deprecated */ more,
  /** @deprecated */ table,
  /** @deprecated */ when,
} from "../operations/repl/table.ts";
