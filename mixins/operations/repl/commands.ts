import { askCluster } from "../ask.ts";
import { bulkCommands } from "./bulk.ts";
import { commandOf, operatorId, type ReplCommand } from "./command.ts";
import { dlqWith } from "./dlq.ts";
import { eventTypes, retire } from "./installation.ts";
import { jobs } from "./jobs.ts";
import { outbox } from "./outbox.ts";
import { pauseCommands } from "./pauses.ts";
import { queues } from "./queues.ts";
import { relay } from "./relay.ts";

export interface ReplOptions {
  /** The `meta` of all calls, from which `actorOf` reads who acts. Default: `{ user: { id: "operator:<login>" } }`. */
  meta?: object;
  /** Default: `console.log`. */
  print?: (text: string) => void;
}

/**
 * `outbox`, `queues`, `dlq`, `jobs` and the other commands for operators. The node needs no backbone of its own.
 * @example new ServiceBroker({ replOptions: { customCommands: replCommands() } })
 */
export const replCommands = ({ meta, print }: ReplOptions = {}): ReplCommand[] =>
  [
    outbox,
    relay,
    queues,
    dlqWith(bulkCommands),
    jobs,
    eventTypes,
    retire,
    ...pauseCommands,
  ].map((def) =>
    commandOf(
      def,
      (broker) => askCluster(broker, meta ?? { user: { id: operatorId() } }),
      print,
    ),
  );
