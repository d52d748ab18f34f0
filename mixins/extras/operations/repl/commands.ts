import { askCluster } from "../ask.ts";
import { bindReplEvaluator } from "./bind-evaluator.ts";
import { bulkCommands } from "./bulk.ts";
import { createReplCommand, operatorId, type ReplCommand } from "./command.ts";
import { createDlqCommand } from "./dlq.ts";
import { createEventCommand } from "./event.ts";
import { eventTypes, retire } from "./installation.ts";
import { jobs } from "./jobs.ts";
import { monitor } from "./monitor.ts";
import { outbox } from "./outbox.ts";
import { pauseCommands } from "./pauses.ts";
import { queues } from "./queues.ts";
import { relay } from "./relay.ts";
import { request } from "./request.ts";

export interface ReplOptions {
  /**
   * The `ctx.meta` that the commands send with every call. Your `actorOf` function reads the operator's id from it.
   * Default: `{ user: { id: "operator:<user name on this machine>" } }`.
   */
  meta?: object;
  /** Prints the output of a command. Default: `console.log`. */
  print?: (text: string) => void;
}

/**
 * Returns the operators' commands for moleculer-repl, such as `monitor`, `outbox`, `dlq` and `jobs`. The REPL's broker
 * doesn't need the `backbone()` middleware.
 * @example new ServiceBroker({ replOptions: { customCommands: replCommands() } })
 */
export function replCommands({ meta, print }: ReplOptions = {}): ReplCommand[] {
  bindReplEvaluator();
  return [
    monitor,
    outbox,
    relay,
    queues,
    createDlqCommand(bulkCommands),
    createEventCommand(),
    request,
    jobs,
    eventTypes,
    retire,
    ...pauseCommands,
  ].map((def) =>
    createReplCommand(
      def,
      (broker) => askCluster(broker, meta ?? { user: { id: operatorId() } }),
      print,
    ),
  );
}
