/**
 * Connects the product's REPL commands to the cluster. They call actions as an operator, mostly those of the service
 * `ops`.
 */
import type { ServiceBroker } from "moleculer";
import {
  type Ask,
  type CommandDef,
  createReplCommand,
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

const readOnlyBrokers = new WeakSet<ServiceBroker>();
/**
 * Makes this broker's REPL read-only. The product's commands then call with the role `observer`, which may not change
 * anything.
 */
export const makeReadOnly = (broker: ServiceBroker): void =>
  void readOnlyBrokers.add(broker);

export const isReadOnly = (broker: ServiceBroker): boolean => readOnlyBrokers.has(broker);

/**
 * Returns the function with which a REPL command calls an action as an operator. The library's commands use names
 * without a service, such as `queues`. Such a name calls the action of `ops` that covers the whole cluster, here
 * `ops.queues`.
 */
export const createAsk =
  (broker: ServiceBroker): Ask =>
  (name, params = {}, meta = {}) =>
    broker.call(name.includes(".") ? name : `ops.${name}`, params, {
      meta: {
        ...meta,
        actor: operator(isReadOnly(broker) ? "observer" : "admin"),
      },
    });

export const replCommand = (def: CommandDef): ReplCommand =>
  createReplCommand(def, createAsk);
