/** Opens the Moleculer REPL with the product's commands and their tab completion. */
import type { REPLEval, REPLServer } from "node:repl";
import type { ServiceBroker } from "moleculer";
import repl from "moleculer-repl";
import { getField } from "#backbone/basics";
import { bindReplEvaluator, complete } from "#backbone/repl";
import { createImpersonation } from "./as.ts";
import { findEventHint, redirectMetrics, withParameterNames } from "./built-in.ts";
import { createAsk } from "./command.ts";
import { commands } from "./index.ts";

type CompletionCallback = (error: Error | null, completion: [string[], string]) => void;

/** @param metricsUrl the address of a node's metrics, to which the command `metrics` points */
export function openRepl(
  broker: ServiceBroker,
  delimiter: string,
  metricsUrl?: string,
): void {
  bindReplEvaluator();
  stopOnce(broker);
  hideUsageErrorStacks(broker);
  const { command: as, call } = createImpersonation(broker);
  const allCommands = [...commands, as];
  // Only the built-in commands get these replacements, because the broker may also run services.
  const brokerForBuiltIns: ServiceBroker = Object.assign(Object.create(broker), {
    call,
    registry: withParameterNames(broker.registry),
  });
  const server = repl(brokerForBuiltIns, {
    customCommands: allCommands.map((command) => ({
      ...command,
      action: (_: ServiceBroker, args: object) => command.action(broker, args),
    })) as never,
    delimiter,
  }) as unknown as REPLServer;
  const builtInCompleter = server.completer as (
    line: string,
    done: CompletionCallback,
  ) => void;
  const ask = createAsk(broker);
  const completer = (line: string, done: CompletionCallback): void => {
    const customCompletion = complete(
      line,
      allCommands.map((command) => command.completable),
      ask,
    );
    // If the cluster can't supply the completions, such as ids, none are offered and no error is shown.
    customCompletion.then(
      (completion) =>
        completion ? done(null, completion) : builtInCompleter(line, done),
      () => done(null, [[], line]),
    );
  };
  Object.assign(server, { completer });
  redirectMetrics(server, metricsUrl);
  runLinesInSequence(server, (line) => {
    const hint = findEventHint(broker, line);
    if (hint) console.log(hint);
  });
}

/**
 * Makes the REPL run its input lines one after the other. By default, Node would start all pasted or piped lines at
 * once, and would exit at the end of piped input while they are still running.
 */
function runLinesInSequence(server: REPLServer, afterLine: (line: string) => void): void {
  const evaluate = server.eval.bind(server);
  let lastEvaluation = Promise.resolve();
  let hasEnded = false;
  const evaluateInSequence: REPLEval = (line, context, file, done) => {
    lastEvaluation = lastEvaluation.then(async () => {
      const outcome = await new Promise<Parameters<typeof done>>((resolve) =>
        evaluate(line, context, file, (...callbackArgs) => resolve(callbackArgs)),
      );
      afterLine(line);
      if (!hasEnded) done(...outcome);
    });
  };
  const exitListeners = server.listeners("exit");
  server.removeAllListeners("exit").on("exit", async () => {
    hasEnded = true;
    // With piped input, the remaining lines are finished first. On a terminal, the user has asked to exit, so the REPL
    // doesn't wait.
    if (!server.terminal) await lastEvaluation;
    for (const exit of exitListeners) exit.call(server);
  });
  Object.assign(server, { eval: evaluateInSequence });
}

/**
 * Stops moleculer-repl from logging a stack trace for a mistyped command. Commander, which parses the command, has
 * already printed an explanation.
 */
function hideUsageErrorStacks({ logger }: ServiceBroker): void {
  const log = logger.error.bind(logger);
  logger.error = (...parts: unknown[]) => {
    if (getField(parts[0], "name") !== "CommanderError") log(...parts);
  };
}

/**
 * Makes repeated calls of `broker.stop()` stop the broker only once. moleculer-repl calls it at `quit`, and again at
 * the end of its input, when the broker's ports are already closed.
 */
export function stopOnce(broker: ServiceBroker): void {
  const stop = broker.stop.bind(broker);
  let stopping: Promise<void> | undefined;
  broker.stop = () => {
    stopping ??= stop();
    return stopping;
  };
}
