/**
 * Asks the services that own dead letters. An id identifies its owner; lists ask all services and report unavailable
 * ones.
 */

import type { Tools } from "#backbone";
import { NotFoundError } from "#backbone/basics";
import { hasOutbox, type Registry } from "#backbone/contracts";
import {
  type Asked,
  consumerOf,
  DeadLetterNotFoundError,
  type QuestionName,
} from "#backbone/operations";
import { askInside, isInfrastructureFailure } from "#backbone/support";
import type { Answer } from "#shared/operations/dead-letters";

/** The part of an action's context that is needed. */
export type Asking = Pick<Tools<"ops">, "registry" | "call" | "deps">;

/** Every service with a queue has an archive, and so has every team. */
export const ownersIn = ({ registry, deps }: Asking): string[] => [
  ...registry.contracts
    .filter((contract) => contract.consumes.length > 0)
    .map((contract) => contract.service),
  ...deps.teams.names,
];

/**
 * Services with an outbox.
 * @param only restricts the result to one service @throws NotFoundError if it has no outbox
 */
export function publishersIn({ contracts }: Registry, only?: string): string[] {
  const all = contracts.filter(hasOutbox).map(({ service }) => service);
  if (only === undefined) return all;
  if (!all.includes(only))
    throw new NotFoundError(`A service with an outbox named ${only}`);
  return [only];
}

export function ask<Q extends QuestionName>(
  { registry, call }: Asking,
  service: string,
  question: Q,
  params: Asked<Q>,
): Promise<Answer<Q>> {
  // Internal actions are in no contract; `questions` defines their types.
  return registry.contract(service)
    ? askInside(call, `${service}.deadLetters.${question}`, params)
    : askInside(call, `ops.teamLetters.${question}`, { ...params, team: service });
}

/** @throws DeadLetterNotFoundError if the id does not belong to a service with dead letters */
export async function askOwner<Q extends QuestionName>(
  asking: Asking,
  question: Q,
  params: Asked<Q> & { id: string },
): Promise<Answer<Q>> {
  const service = consumerOf(params.id);
  if (!service || !ownersIn(asking).includes(service))
    throw new DeadLetterNotFoundError(params.id);
  return ask(asking, service, question, params);
}

export interface Gathered<T> {
  answers: T[];
  /** Services that did not answer. */
  unavailable: string[];
}

/** @param only restricts the result to one service @throws NotFoundError if it has no dead letters */
export async function gather<T>(
  asking: Asking,
  only: string | undefined,
  askOne: (service: string) => Promise<T>,
): Promise<Gathered<T>> {
  const owners = ownersIn(asking);
  if (only !== undefined && !owners.includes(only))
    throw new NotFoundError(`A consumer named ${only}`);
  return gatherFrom(only === undefined ? owners : [only], askOne);
}

export async function gatherFrom<T>(
  services: string[],
  askOne: (service: string) => Promise<T>,
): Promise<Gathered<T>> {
  const outcomes = await Promise.all(services.map((service) => outcome(service, askOne)));
  return {
    answers: outcomes.flatMap((one) => ("answer" in one ? [one.answer] : [])),
    unavailable: outcomes.flatMap((one) => ("away" in one ? [one.away] : [])),
  };
}

async function outcome<T>(
  service: string,
  askOne: (service: string) => Promise<T>,
): Promise<{ answer: T } | { away: string }> {
  try {
    return { answer: await askOne(service) };
  } catch (error) {
    if (isInfrastructureFailure(error)) return { away: service };
    throw error;
  }
}
