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
  const ask = async (service: string): Promise<T[]> => {
    try {
      return [await askOne(service)];
    } catch (error) {
      if (isInfrastructureFailure(error)) return [];
      throw error;
    }
  };
  const outcomes = await Promise.all(services.map(ask));
  const unavailable = services.filter((_, at) => outcomes[at]?.length === 0);
  return { answers: outcomes.flat(), unavailable };
}
