/** Tells the library which services have dead letters or an outbox, and how to reach them. */
import type { Tools } from "#backbone";
import { hasOutbox, type Registry } from "#backbone/contracts";
import {
  ClusterJobs,
  ClusterLetters,
  ClusterOutboxes,
  type DeadLetterAction,
  type DeadLetterParams,
  type Gathered,
} from "#backbone/operations";
import { callInternal } from "#backbone/support";
import type { DeadLetterResult } from "#shared/operations/dead-letters";

/** The part of an action's context that is needed. */
export type Asking = Pick<Tools<"ops">, "registry" | "call" | "deps">;

/** Every service with a queue has an archive, and so has every team. */
export const ownersIn = ({ registry, deps }: Asking): string[] => [
  ...registry.contracts
    .filter((contract) => contract.consumes.length > 0)
    .map((contract) => contract.service),
  ...deps.teams.names,
];

/** Services with an outbox. */
export const publishersIn = ({ contracts }: Registry): string[] =>
  contracts.filter(hasOutbox).map(({ service }) => service);

export const outboxesIn = ({
  registry,
  call,
}: Pick<Asking, "registry" | "call">): ClusterOutboxes =>
  new ClusterOutboxes(publishersIn(registry), (service, action, params) =>
    callInternal(call, `${service}.${action}`, params),
  );

export const jobsIn = ({
  registry,
  call,
}: Pick<Asking, "registry" | "call">): ClusterJobs =>
  new ClusterJobs(publishersIn(registry), (service, action, params) =>
    callInternal(call, `${service}.${action}`, params),
  );

export const lettersIn = (
  asking: Asking,
): ClusterLetters<{ [Q in DeadLetterAction]: DeadLetterResult<Q> }> =>
  new ClusterLetters(ownersIn(asking), (service, question, params) =>
    asking.registry.contract(service)
      ? callInternal(asking.call, `${service}.deadLetters.${question}`, params)
      : callInternal(asking.call, `ops.teamLetters.${question}`, {
          ...params,
          team: service,
        }),
  );

export const ask = <Q extends DeadLetterAction>(
  asking: Asking,
  service: string,
  question: Q,
  params: DeadLetterParams<Q>,
): Promise<DeadLetterResult<Q>> => lettersIn(asking).ask(service, question, params);

export const gather = <T>(
  asking: Asking,
  only: string | undefined,
  askOne: (service: string) => Promise<T>,
): Promise<Gathered<T>> => lettersIn(asking).gather(only, askOne);
