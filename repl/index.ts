/** Our commands for the Moleculer REPL (`npm run repl`): `repl(broker, { customCommands: commands })`. */
import { billing } from "./billing.ts";
import type { ReplCommand } from "./command.ts";
import { deliveries } from "./deliveries.ts";
import { dlq } from "./dlq.ts";
import { event } from "./event.ts";
import { health } from "./health.ts";
import { jobs } from "./jobs.ts";
import { market } from "./market.ts";
import { outbox } from "./outbox.ts";
import { queues } from "./queues.ts";
import { relay } from "./relay.ts";
import { retention } from "./retention.ts";
import { saga } from "./saga.ts";
import { user } from "./user.ts";

export const commands: ReplCommand[] = [
  outbox,
  relay,
  queues,
  dlq,
  deliveries,
  event,
  user,
  billing,
  market,
  saga,
  retention,
  jobs,
  health,
];
