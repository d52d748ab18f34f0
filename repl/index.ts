/** Our commands for the Moleculer REPL (`npm run repl`): `repl(broker, { customCommands: commands })`. */

import { jobs, outbox, queues, type ReplCommand, relay } from "#backbone/repl";
import { billing } from "./billing.ts";
import { replCommand } from "./command.ts";
import { deliveries } from "./deliveries.ts";
import { dlq } from "./dlq.ts";
import { event } from "./event.ts";
import { health } from "./health.ts";
import { market } from "./market.ts";
import { retention } from "./retention.ts";
import { saga } from "./saga.ts";
import { user } from "./user.ts";

export const commands: ReplCommand[] = [
  replCommand(outbox),
  replCommand(relay),
  replCommand(queues),
  dlq,
  deliveries,
  event,
  user,
  billing,
  market,
  saga,
  retention,
  replCommand(jobs),
  health,
];
