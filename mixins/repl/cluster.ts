/** Answers the commands' questions in a cluster that has only the library. The broker's registry names its services. */
import type { ServiceBroker } from "moleculer";
import { ClusterLetters } from "../cluster/letters.ts";
import { ClusterOutboxes } from "../cluster/outboxes.ts";
import { allQueues } from "../cluster/queues.ts";
import { nameOf } from "../schema/checked-action.ts";
import type { Ask } from "./command.ts";

/** In milliseconds. By default, Moleculer would wait for ever for a node that hangs. */
const PATIENCE_MS = 30_000;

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
  return new Map(prefixes.map((prefix) => [nameOf(serviceAt(prefix)), prefix]));
}

function questionsTo(
  broker: ServiceBroker,
  call: Call,
): Record<string, (params: never) => Promise<unknown>> {
  const consumers = servicesWith(broker, "deadLetters.list");
  const letters = new ClusterLetters([...consumers.keys()], (service, question, params) =>
    call(`${consumers.get(service)}.deadLetters.${question}`, params),
  );
  const publishers = servicesWith(broker, "outboxState");
  const outboxes = new ClusterOutboxes(
    [...publishers.keys()],
    (service, action, params) =>
      call(`${publishers.get(service) ?? service}.${action}`, params),
  );
  return {
    queues: () =>
      broker.backbone?.settings.hasAmqp
        ? allQueues(broker.backbone)
        : call("relay.queues", {}),
    relays: () => outboxes.states(),
    republish: (params) =>
      outboxes.republish(params, broker.backbone?.clock() ?? new Date()),
    listFailedRows: (params) => outboxes.listFailed(params),
    retryFailedRow: (params) => outboxes.retryFailed(params),
    discardFailedRow: (params) => outboxes.discardFailed(params),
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

export function askCluster(broker: ServiceBroker, meta: object): Ask {
  // A copy, because services write into it.
  const call: Call = (action, params) =>
    broker.call(action, params, { meta: { ...meta }, timeout: PATIENCE_MS });
  return async (name, params = {}) => {
    const question = questionsTo(broker, call)[name];
    return (await (question ? question(params as never) : call(name, params))) as never;
  };
}
