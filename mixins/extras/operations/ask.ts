/**
 * Carries out the requests of the REPL and the console by calling the cluster's services. It finds those services in
 * Moleculer's registry, so the application needs no service of its own for this.
 */

import type { ServiceBroker } from "moleculer";
import { normalizeServiceName } from "../../base/contracts/schema/checked-action.ts";
import { SetupError } from "../../base/util/errors/setup-error.ts";
import { checkHealth } from "../../health/health.ts";
import { listQueues } from "../../relay/list-queues.ts";
import { ClusterLetters } from "./dead-letters.ts";
import { loadEventHistory, loadRequestHistory } from "./events.ts";
import { ClusterJobs } from "./jobs.ts";
import { type AskService, ClusterOutboxes } from "./outboxes.ts";

/** The time limit of each call. By default, Moleculer would wait forever for a node that hangs. */
const CALL_TIMEOUT_MS = 30_000;

const RELAY_ACTIONS = ["flow", "retire", "pause", "resume", "pauses"];

type Call = (action: string, params: object) => Promise<unknown>;

/**
 * Finds the services that have the given action. The result maps each service's name, as used in queues and ids, to the
 * prefix of its actions, such as `shipping` to `v2.shipping`. Services that are down are included, because the registry
 * keeps the actions of a node that has left. Callers then report them as unavailable.
 */
function findServicesWithAction(
  { registry }: ServiceBroker,
  action: string,
): Map<string, string> {
  const runningServices: { name: string; fullName?: string }[] = registry.getServiceList(
    {},
  );
  const actions: { name: string }[] = registry.getActionList({});
  const prefixes = actions
    .flatMap(({ name }) =>
      name.endsWith(`.${action}`) ? name.slice(0, -action.length - 1) : [],
    )
    .sort();
  const findService = (prefix: string): { name: string } =>
    runningServices.find(({ fullName }) => fullName === prefix) ?? { name: prefix };
  return new Map(
    prefixes.map((prefix) => [normalizeServiceName(findService(prefix)), prefix]),
  );
}

export const createCall =
  (broker: ServiceBroker, meta: object): Call =>
  (action, params) =>
    // Pass a copy of `meta`, because the called service may change it.
    broker.call(action, params, { meta: { ...meta }, timeout: CALL_TIMEOUT_MS });

/**
 * Returns the names of the services that have the action `{group}{action}`, and a function that calls any action of
 * that group on one of them. An example of a group is `deadLetters.`.
 */
function discoverServices(
  broker: ServiceBroker,
  call: Call,
  action: string,
  group = "",
): [string[], AskService] {
  const prefixes = findServicesWithAction(broker, group + action);
  return [
    [...prefixes.keys()],
    (service, name, params) =>
      call(`${prefixes.get(service) ?? service}.${group}${name}`, params),
  ];
}

export const createDeadLetterClient = (
  broker: ServiceBroker,
  call: Call,
): ClusterLetters =>
  new ClusterLetters(...discoverServices(broker, call, "list", "deadLetters."));

function createRequestHandlers(
  broker: ServiceBroker,
  call: Call,
): Record<string, (params: never) => Promise<unknown>> {
  const deadLetters = createDeadLetterClient(broker, call);
  const outboxes = new ClusterOutboxes(...discoverServices(broker, call, "outboxState"));
  const jobs = new ClusterJobs(...discoverServices(broker, call, "jobsState"));
  const tracers = discoverServices(broker, call, "traceEvent");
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
    showEvent: (params) => loadEventHistory(...tracers, params),
    showRequest: (params) => loadRequestHistory(...tracers, params),
    jobs: () => jobs.states(),
    runSchedule: (params) => jobs.runNow(params),
    listWaitingJobs: (params) => jobs.listWaiting(params),
    runWaitingJob: (params) => jobs.runWaiting(params),
    cancelWaitingJob: (params) => jobs.cancelWaiting(params),
    listFailedJobs: (params) => jobs.listFailed(params),
    retryFailedJob: (params) => jobs.retryFailed(params),
    discardFailedJob: (params) => jobs.discardFailed(params),
    listDeadLetters: (params) => deadLetters.list(params),
    groupDeadLetters: (params) => deadLetters.groups(params),
    showDeadLetter: (params) => deadLetters.askOwner("show", params),
    editDeadLetter: (params) => deadLetters.askOwner("edit", params),
    replayDeadLetter: (params) => deadLetters.replay(params),
    discardDeadLetter: (params) => deadLetters.askOwner("discard", params),
    restoreDeadLetter: (params) => deadLetters.askOwner("restore", params),
    audit: (params) => deadLetters.audit(params),
  };
}

/**
 * Returns a function that carries out an operator's request by its name:
 * - A request such as `listDeadLetters` calls all services that it concerns, and merges their results.
 * - A request such as `pause` goes to the relay.
 * - A name with a dot, such as `relay.status`, is called as an action.
 * - Any other name is an action of the service that `operationsService()` creates.
 */
export function askCluster(
  broker: ServiceBroker,
  meta: object,
): <R>(name: string, params?: object, extraMeta?: object) => Promise<R> {
  return async (name, params = {}, extraMeta = {}) => {
    const call = createCall(broker, { ...meta, ...extraMeta });
    const handler = createRequestHandlers(broker, call)[name];
    if (handler) return handler(params as never) as never;
    if (RELAY_ACTIONS.includes(name)) return call(`relay.${name}`, params) as never;
    if (name.includes(".")) return call(name, params) as never;
    const [service] = findServicesWithAction(broker, "listBulkLetters").values();
    if (!service)
      throw new SetupError(
        "No node has the service for operations",
        "broker.createService(operationsService()) on a node with backbone()",
      );
    return call(`${service}.${name}`, params) as never;
  };
}
