/**
 * Creates the library's clients for the dead letters, outboxes and jobs of the whole cluster. Each client gets the list
 * of services to ask, and a function that calls them.
 */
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

/** The parts of an action's context that are needed to call the other services. */
export type ClusterContext = Pick<Tools<"ops">, "registry" | "call" | "deps">;

/**
 * Returns the names of all owners of dead letters: the services that consume events, and the other teams whose
 * applications consume events.
 */
export const listDeadLetterOwners = ({ registry, deps }: ClusterContext): string[] => [
  ...registry.contracts
    .filter((contract) => contract.consumes.length > 0)
    .map((contract) => contract.service),
  ...deps.teams.names,
];

/** Returns the names of the services that have an outbox. */
export const listPublishers = ({ contracts }: Registry): string[] =>
  contracts.filter(hasOutbox).map(({ service }) => service);

export const createOutboxClient = ({
  registry,
  call,
}: Pick<ClusterContext, "registry" | "call">): ClusterOutboxes =>
  new ClusterOutboxes(listPublishers(registry), (service, action, params) =>
    callInternal(call, `${service}.${action}`, params),
  );

export const createJobClient = ({
  registry,
  call,
}: Pick<ClusterContext, "registry" | "call">): ClusterJobs =>
  new ClusterJobs(listPublishers(registry), (service, action, params) =>
    callInternal(call, `${service}.${action}`, params),
  );

export const createDeadLetterClient = (
  context: ClusterContext,
): ClusterLetters<{ [Q in DeadLetterAction]: DeadLetterResult<Q> }> =>
  new ClusterLetters(listDeadLetterOwners(context), (service, action, params) =>
    context.registry.contract(service)
      ? callInternal(context.call, `${service}.deadLetters.${action}`, params)
      : callInternal(context.call, `ops.teamLetters.${action}`, {
          ...params,
          team: service,
        }),
  );

export const callOwner = <Q extends DeadLetterAction>(
  context: ClusterContext,
  service: string,
  action: Q,
  params: DeadLetterParams<Q>,
): Promise<DeadLetterResult<Q>> =>
  createDeadLetterClient(context).ask(service, action, params);

export const gatherFromOwners = <T>(
  context: ClusterContext,
  onlyService: string | undefined,
  callService: (service: string) => Promise<T>,
): Promise<Gathered<T>> =>
  createDeadLetterClient(context).gather(onlyService, callService);
