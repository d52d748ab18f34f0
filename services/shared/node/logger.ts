/** Moleculer's console logger. Repeated warnings and errors are logged once, then once a minute with their number. */
import { Loggers } from "moleculer";
import {
  asClass,
  formatRepeatCount,
  getLogContext,
  Repeats,
  toMessageKey,
} from "#backbone/support";
import { textOf } from "./log.ts";

type Handler = (level: string, args: unknown[]) => void;
interface Base {
  opts: { level?: unknown };
  getLogHandler(bindings: unknown): Handler | null;
}

const ConsoleLogger = asClass<Base>(Loggers.Console);

/** At these levels, every line is logged. */
const EVERYTHING: readonly unknown[] = ["debug", "trace"];

export class CalmLogger extends ConsoleLogger {
  readonly #repeats = new Repeats();

  override getLogHandler(bindings: unknown): Handler | null {
    const handle = super.getLogHandler(bindings);
    if (!handle || EVERYTHING.includes(this.opts.level)) return handle;
    return (level, args) => {
      if (level !== "warn" && level !== "error") return handle(level, args);
      // Within a request, event or job, the ids are part of what is compared.
      const { traceparent: _, ...ids } = getLogContext() ?? {};
      const about = JSON.stringify(ids);
      this.#repeats.say(`${level} ${about} ${toMessageKey(textOf(args))}`, (more) =>
        handle(level, more === 0 ? args : [`${textOf(args)}${formatRepeatCount(more)}`]),
      );
    };
  }
}
