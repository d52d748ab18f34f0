/** Asks several services at once. One that is away leaves a gap, which the answer names. */
import { isInfrastructureFailure } from "../util/errors/failure.ts";

export interface Gathered<T> {
  answers: T[];
  /** Services that did not answer. */
  unavailable: string[];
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
