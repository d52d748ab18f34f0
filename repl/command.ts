/** How our commands reach the cluster: as an operator, and through the service ops. */
import type { ServiceBroker } from "moleculer";
import {
  type Ask,
  type CommandDef,
  commandOf,
  operatorId,
  type ReplCommand,
} from "#backbone/repl";
import type { Actor, Role } from "#shared/actor";

export const operator = (role: Role = "admin"): Actor => ({
  userId: operatorId(),
  sessionId: "repl",
  roles: [{ role, buildingId: null }],
  memberships: [],
});

const watching = new WeakSet<ServiceBroker>();
/** Makes the REPL read-only: our commands refuse every change. */
export const onlyWatch = (broker: ServiceBroker): void => void watching.add(broker);

/** The library's questions to the whole cluster are the actions of ops with the same names. */
export const askOf =
  (broker: ServiceBroker): Ask =>
  (name, params = {}, meta = {}) =>
    broker.call(name.includes(".") ? name : `ops.${name}`, params, {
      meta: { ...meta, actor: operator(watching.has(broker) ? "observer" : "admin") },
    });

export const replCommand = (def: CommandDef): ReplCommand => commandOf(def, askOf);
