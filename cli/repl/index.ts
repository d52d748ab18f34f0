/**
 * The product's commands for the Moleculer REPL (`npm run repl`). Use them as `repl(broker, { customCommands: commands
 * })`.
 */

import {
  eventTypes,
  jobs,
  monitor,
  outbox,
  pauseCommands,
  queues,
  type ReplCommand,
  relay,
  retire,
} from "#backbone/repl";
import { billing } from "./billing.ts";
import { replCommand } from "./command.ts";
import { deliveries } from "./deliveries.ts";
import { dlq } from "./dlq.ts";
import { event, request } from "./event.ts";
import { health } from "./health.ts";
import { market } from "./market.ts";
import { retention } from "./retention.ts";
import { saga } from "./saga.ts";
import { user } from "./user.ts";

export const commands: ReplCommand[] = [
  replCommand(monitor),
  replCommand(outbox),
  replCommand(relay),
  replCommand(queues),
  dlq,
  deliveries,
  event,
  request,
  replCommand(eventTypes),
  user,
  billing,
  market,
  saga,
  retention,
  replCommand(jobs),
  ...pauseCommands.map(replCommand),
  health,
  replCommand(retire),
];
