/** Opens the Moleculer REPL with our commands and their tab completion. */
import type { REPLEval, REPLServer } from "node:repl";
import type { ServiceBroker } from "moleculer";
import repl from "moleculer-repl";
import { partOf } from "#backbone/basics";
import { complete } from "#backbone/repl";
import { askOf } from "./command.ts";
import { commands } from "./index.ts";

type Done = (error: Error | null, completion: [string[], string]) => void;

export function openRepl(broker: ServiceBroker, delimiter: string): void {
  stopOnce(broker);
  hideStacksOfTypos(broker);
  const server = repl(broker, {
    customCommands: commands as never,
    delimiter,
  }) as unknown as REPLServer;
  const builtIn = server.completer as (line: string, done: Done) => void;
  const ask = askOf(broker);
  const completer = (line: string, done: Done): void => {
    const ours = complete(
      line,
      commands.map((command) => command.completable),
      ask,
    );
    // If nobody answers, there are no completions.
    ours.then(
      (found) => (found ? done(null, found) : builtIn(line, done)),
      () => done(null, [[], line]),
    );
  };
  Object.assign(server, { completer });
  takeTurns(server);
}

/** Node would run pasted or piped lines all at once, and exit at the end of a pipe while they still run. */
function takeTurns(server: REPLServer): void {
  const evaluate = server.eval.bind(server);
  let last = Promise.resolve();
  let hasEnded = false;
  const inTurn: REPLEval = (line, context, file, done) => {
    last = last.then(async () => {
      const end = await new Promise<Parameters<typeof done>>((resolve) =>
        evaluate(line, context, file, (...given) => resolve(given)),
      );
      if (!hasEnded) done(...end);
    });
  };
  const exits = server.listeners("exit");
  server.removeAllListeners("exit").on("exit", async () => {
    hasEnded = true;
    // On a terminal, somebody wants to leave now.
    if (!server.terminal) await last;
    for (const exit of exits) exit.call(server);
  });
  Object.assign(server, { eval: inTurn });
}

/** The parser explains a wrong command line itself. moleculer-repl would log its stack trace too. */
function hideStacksOfTypos({ logger }: ServiceBroker): void {
  const log = logger.error.bind(logger);
  logger.error = (...parts: unknown[]) => {
    if (partOf(parts[0], "name") !== "CommanderError") log(...parts);
  };
}

/** moleculer-repl stops the broker at `quit`, and again at the end of its input, when its ports are already closed. */
export function stopOnce(broker: ServiceBroker): void {
  const stop = broker.stop.bind(broker);
  let stopping: Promise<void> | undefined;
  broker.stop = () => {
    stopping ??= stop();
    return stopping;
  };
}
