/**
 * Calls several services in parallel. If a service is unavailable, the result names that service, and still has the
 * responses of the others.
 */
import { isInfrastructureFailure } from "../../base/util/errors/failure.ts";

export interface Gathered<T> {
  answers: T[];
  /** The services that did not respond. */
  unavailable: string[];
}

export async function gatherFrom<T>(
  services: string[],
  callService: (service: string) => Promise<T>,
): Promise<Gathered<T>> {
  const ask = async (service: string): Promise<T[]> => {
    try {
      return [await callService(service)];
    } catch (error) {
      if (isInfrastructureFailure(error)) return [];
      throw error;
    }
  };
  const outcomes = await Promise.all(services.map(ask));
  const unavailable = services.filter((_, index) => outcomes[index]?.length === 0);
  return { answers: outcomes.flat(), unavailable };
}
