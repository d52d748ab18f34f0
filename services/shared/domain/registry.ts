/**
 * Creates the registry of the application's contracts. The event library groups events by tenant (customer). Here, the
 * tenant is the building that an event names in its field `buildingId`.
 */
import { type Registry, createRegistry as registryOf } from "#backbone/contracts";
import type { Contract } from "#shared/contract";

export const TENANT_FIELD = "buildingId";

/**
 * Builds the registry in which services and events are looked up.
 * @throws Error if two contracts declare the same service or event
 */
export const createRegistry = (contracts: readonly Contract[]): Registry =>
  registryOf(contracts, TENANT_FIELD);
