/** Collects the contracts of all services, to look up the publisher and the schema versions of each event type. */

import type { Contract, EventDef, Version } from "./contract.ts";
import { createPayloadReader, type PayloadResult } from "./payload-reader.ts";

export interface KnownEvent {
  readonly type: string;
  /**
   * The service that may publish the event. It is empty if the application uses no contracts, in which case any service
   * may publish it.
   */
  readonly owner: string;
  readonly def: EventDef;
  /**
   * Validates a payload against the schema of its version, and converts it to the current version. UUIDs are converted
   * to lower case. It returns errors instead of throwing them.
   */
  read(version: Version, payload: unknown): PayloadResult;
}

export interface Registry {
  readonly contracts: readonly Contract[];
  /** The contracts of optional services that this deployment does not run. Their event types are still known. */
  readonly omitted: readonly Contract[];
  event(type: string): KnownEvent | undefined;
  events(): readonly KnownEvent[];
  contract(service: string): Contract | undefined;
  /** The name of the payload field that identifies an event's tenant, or undefined if the application has no tenants. */
  readonly tenantField: string | undefined;
}

/**
 * Returns whether the service needs an outbox collection. A service that only consumes events needs one too, because an
 * operator's replay of a failed event is sent through the outbox.
 */
export const hasOutbox = ({ consumes, events }: Contract): boolean =>
  consumes.length > 0 || Object.keys(events).length > 0;

/**
 * Creates the registry for a list of contracts.
 * @param declaredContracts if undefined, every event type and version is accepted without validation
 * @throws Error if two contracts declare the same service or the same event type
 */
export function createRegistry(
  declaredContracts: readonly Contract[] | undefined,
  tenantField?: string,
  omitServices: readonly string[] = [],
): Registry {
  const contracts = declaredContracts ?? [];
  const services = new Map<string, Contract>();
  const events = new Map<string, KnownEvent>();
  for (const contract of contracts) {
    if (services.has(contract.service))
      throw new Error(`Two contracts declare the service ${contract.service}.`);
    services.set(contract.service, contract);
    for (const [type, def] of Object.entries(contract.events)) {
      const existingEvent = events.get(type);
      if (existingEvent)
        throw new Error(
          `${type} is owned by ${existingEvent.owner} and by ${contract.service}.`,
        );
      events.set(type, {
        type,
        owner: contract.service,
        def,
        read: createPayloadReader(type, def),
      });
    }
  }
  for (const service of omitServices) services.delete(service);
  return {
    contracts: [...services.values()],
    omitted: contracts.filter(({ service }) => !services.has(service)),
    tenantField,
    event: declaredContracts ? (type) => events.get(type) : acceptAnyEvent,
    events: () => [...events.values()],
    contract: (service) => services.get(service),
  };
}

const acceptAnyEvent = (type: string): KnownEvent => ({
  type,
  owner: "",
  def: { current: "v1", versions: {} },
  read: (_, payload) => ({ ok: true, payload }),
});
