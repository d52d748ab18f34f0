/**
 * Extends Moleculer's console logger so that it doesn't flood the log. A repeated warning or error is logged the first
 * time, and afterwards once a minute with the number of repeats. At the log levels `debug` and `trace`, every line is
 * logged.
 */
import { Loggers } from "moleculer";
import {
  asClass,
  formatRepeatCount,
  getLogContext,
  Repeats,
  toMessageKey,
} from "#backbone/support";
import { formatLogMessage } from "./log.ts";

type Handler = (level: string, args: unknown[]) => void;
interface ConsoleLoggerBase {
  opts: { level?: unknown };
  getLogHandler(bindings: unknown): Handler | null;
}

const ConsoleLogger = asClass<ConsoleLoggerBase>(Loggers.Console);

/** The log levels at which repeated lines are not suppressed. */
const VERBOSE_LEVELS: readonly unknown[] = ["debug", "trace"];

export class DeduplicatingLogger extends ConsoleLogger {
  readonly #repeats = new Repeats();

  override getLogHandler(bindings: unknown): Handler | null {
    const handle = super.getLogHandler(bindings);
    if (!handle || VERBOSE_LEVELS.includes(this.opts.level)) return handle;
    return (level, args) => {
      if (level !== "warn" && level !== "error") return handle(level, args);
      // The ids of the current request, event or job are part of the key, so the same message from two requests doesn't
      // count as a repeat.
      const { traceparent: _, ...ids } = getLogContext() ?? {};
      const idsKey = JSON.stringify(ids);
      this.#repeats.say(
        `${level} ${idsKey} ${toMessageKey(formatLogMessage(args))}`,
        (repeatCount) =>
          handle(
            level,
            repeatCount === 0
              ? args
              : [`${formatLogMessage(args)}${formatRepeatCount(repeatCount)}`],
          ),
      );
    };
  }
}
