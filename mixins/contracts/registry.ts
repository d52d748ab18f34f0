/** The registry of all contracts: owner and versions of every event, and the input for the topology. */

import type { Contract, EventDef, Version } from "./contract.ts";
import { createPayloadReader, type Reading } from "./payload-reader.ts";

export interface KnownEvent {
  readonly type: string;
  /** Empty in a registry without contracts: any service may publish it. */
  readonly owner: string;
  readonly def: EventDef;
  /**
   * Converts ids to their canonical form, validates the payload with the schema of its own version, and converts it to
   * the current version. Never throws.
   */
  read(version: Version, payload: unknown): Reading;
}

export interface Registry {
  readonly contracts: readonly Contract[];
  /** The contracts of the services that this installation does not have. Only their events are known. */
  readonly omitted: readonly Contract[];
  event(type: string): KnownEvent | undefined;
  events(): readonly KnownEvent[];
  contract(service: string): Contract | undefined;
  /** The field of a payload that names its tenant, if events have one. */
  readonly tenantField: string | undefined;
}

/** Whether the service has an outbox. Consumers have one too, because replays are outbox rows. */
export const hasOutbox = ({ consumes, events }: Contract): boolean =>
  consumes.length > 0 || Object.keys(events).length > 0;

/**
 * @param declared undefined: every event is accepted as it is, in any version
 * @throws Error if two contracts declare the same service or event
 */
export function createRegistry(
  declared: readonly Contract[] | undefined,
  tenantField?: string,
  omitServices: readonly string[] = [],
): Registry {
  const contracts = declared ?? [];
  const services = new Map<string, Contract>();
  const events = new Map<string, KnownEvent>();
  for (const contract of contracts) {
    if (services.has(contract.service))
      throw new Error(`Two contracts declare the service ${contract.service}.`);
    services.set(contract.service, contract);
    for (const [type, def] of Object.entries(contract.events)) {
      const rival = events.get(type);
      if (rival)
        throw new Error(`${type} is owned by ${rival.owner} and by ${contract.service}.`);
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
    event: declared ? (type) => events.get(type) : anyEvent,
    events: () => [...events.values()],
    contract: (service) => services.get(service),
  };
}

const anyEvent = (type: string): KnownEvent => ({
  type,
  owner: "",
  def: { current: "v1", versions: {} },
  read: (_, payload) => ({ ok: true, payload }),
});
