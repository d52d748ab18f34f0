/**
 * Deprecated exports of the entry point `/repl`. They keep code for earlier releases working. Don't add new names here.
 */

export {
  /** @deprecated */ type Arguments,
  /** @deprecated */ type Ask,
  /** @deprecated */ type CommandDef,
  /** @deprecated */ createReplCommand as commandOf,
  /** @deprecated */ integerOption,
  /** @deprecated */ numberOption,
  /** @deprecated */ type Output,
  /** @deprecated */ omitUndefined as defined,
  /** @deprecated */ operatorId,
  /** @deprecated */ type ReplCommand,
  /** @deprecated */ readPagingOptions as pagingOf,
  /** @deprecated */ selectVerb as verbOf,
  /** @deprecated */ stringOption,
  /** @deprecated */ toKebabCase as kebab,
  /** @deprecated */ toOutput as asked,
  /** @deprecated */ UsageError,
} from "../operations/repl/command.ts";
export { /** @deprecated */ complete } from "../operations/repl/complete.ts";
export {
  /** @deprecated */ type BulkCommands,
  /** @deprecated */ createDlqCommand as dlqWith,
  /** @deprecated */ type Many,
} from "../operations/repl/dlq.ts";
export { /** @deprecated */ outbox } from "../operations/repl/outbox.ts";
export { /** @deprecated */ queues } from "../operations/repl/queues.ts";
export { /** @deprecated */ relay } from "../operations/repl/relay.ts";
export {
  /** @deprecated */ formatAge as age,
  /** @deprecated */ formatFields as facts,
  /** @deprecated */ formatNextPageHint as more,
  /** @deprecated */ formatTable as table,
  /** @deprecated */ formatTime as when,
  /** @deprecated */ formatUnavailable as away,
  /** @deprecated */ truncate as cut,
} from "../operations/repl/table.ts";
