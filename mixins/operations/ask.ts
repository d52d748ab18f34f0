/** Answers the REPL and the console in a cluster that has only the library. The broker's registry names its services. */

import type { ServiceBroker } from "moleculer";
import { normalizeServiceName } from "../contracts/schema/checked-action.ts";
import { checkHealth } from "../health/health.ts";
import { listQueues } from "../relay/list-queues.ts";
import { SetupError } from "../util/errors/setup-error.ts";
import { ClusterJobs } from "./jobs.ts";
import { ClusterLetters } from "./letters.ts";
import { type AskService, ClusterOutboxes } from "./outboxes.ts";

/** In milliseconds. By default, Moleculer would wait for ever for a node that hangs. */
const PATIENCE_MS = 30_000;

const OF_RELAY = ["flow", "retire", "pause", "resume", "pauses"];

type Call = (action: string, params: object) => Promise<unknown>;

/**
 * Services with this action: their name as in queues and ids, and the prefix of their actions, which includes a version.
 * The registry keeps the actions of a node that has left, so its services are reported as not answering.
 */
function servicesWith({ registry }: ServiceBroker, action: string): Map<string, string> {
  const running: { name: string; fullName?: string }[] = registry.getServiceList({});
  const actions: { name: string }[] = registry.getActionList({});
  const prefixes = actions
    .flatMap(({ name }) =>
      name.endsWith(`.${action}`) ? name.slice(0, -action.length - 1) : [],
    )
    .sort();
  const serviceAt = (prefix: string): { name: string } =>
    running.find(({ fullName }) => fullName === prefix) ?? { name: prefix };
  return new Map(
    prefixes.map((prefix) => [normalizeServiceName(serviceAt(prefix)), prefix]),
  );
}

export const callWith =
  (broker: ServiceBroker, meta: object): Call =>
  (action, params) =>
    // A copy, because services write into it.
    broker.call(action, params, { meta: { ...meta }, timeout: PATIENCE_MS });

/** The services with this action, and how to call any of their actions whose name begins with `group`. */
function reach(
  broker: ServiceBroker,
  call: Call,
  action: string,
  group = "",
): [string[], AskService] {
  const prefixes = servicesWith(broker, group + action);
  return [
    [...prefixes.keys()],
    (service, name, params) =>
      call(`${prefixes.get(service) ?? service}.${group}${name}`, params),
  ];
}

export const findOwners = (broker: ServiceBroker, call: Call): ClusterLetters =>
  new ClusterLetters(...reach(broker, call, "list", "deadLetters."));

function questionsTo(
  broker: ServiceBroker,
  call: Call,
): Record<string, (params: never) => Promise<unknown>> {
  const letters = findOwners(broker, call);
  const outboxes = new ClusterOutboxes(...reach(broker, call, "outboxState"));
  const jobs = new ClusterJobs(...reach(broker, call, "jobsState"));
  return {
    ...(broker.backbone && { health: () => checkHealth(broker) }),
    queues: () =>
      broker.backbone?.settings.hasAmqp
        ? listQueues(broker.backbone)
        : call("relay.queues", {}),
    relays: () => outboxes.states(),
    republish: (params) =>
      outboxes.republish(params, broker.backbone?.clock() ?? new Date()),
    listFailedRows: (params) => outboxes.listFailed(params),
    retryFailedRow: (params) => outboxes.retryFailed(params),
    discardFailedRow: (params) => outboxes.discardFailed(params),
    jobs: () => jobs.states(),
    runSchedule: (params) => jobs.runNow(params),
    listFailedJobs: (params) => jobs.listFailed(params),
    retryFailedJob: (params) => jobs.retryFailed(params),
    discardFailedJob: (params) => jobs.discardFailed(params),
    listDeadLetters: (params) => letters.list(params),
    groupDeadLetters: (params) => letters.groups(params),
    showDeadLetter: (params) => letters.askOwner("show", params),
    editDeadLetter: (params) => letters.askOwner("edit", params),
    replayDeadLetter: (params) => letters.replay(params),
    discardDeadLetter: (params) => letters.askOwner("discard", params),
    restoreDeadLetter: (params) => letters.askOwner("restore", params),
    audit: (params) => letters.audit(params),
  };
}

/** A name with a dot is an action. Other questions go to all services that they concern, or to `operationsService()`. */
export function askCluster(
  broker: ServiceBroker,
  meta: object,
): <R>(name: string, params?: object, more?: object) => Promise<R> {
  return async (name, params = {}, more = {}) => {
    const call = callWith(broker, { ...meta, ...more });
    const question = questionsTo(broker, call)[name];
    if (question) return question(params as never) as never;
    if (OF_RELAY.includes(name)) return call(`relay.${name}`, params) as never;
    if (name.includes(".")) return call(name, params) as never;
    const [service] = servicesWith(broker, "listBulkLetters").values();
    if (!service)
      throw new SetupError(
        "No node has the service for operations",
        "broker.createService(operationsService()) on a node with backbone()",
      );
    return call(`${service}.${name}`, params) as never;
  };
}
