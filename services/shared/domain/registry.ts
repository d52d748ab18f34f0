/** The registry of the application's contracts. Events belong to buildings. */
import { type Registry, createRegistry as registryOf } from "#backbone/contracts";
import type { Contract } from "#shared/contract";

export const TENANT_FIELD = "buildingId";

/** @throws Error if two contracts declare the same service or event */
export const createRegistry = (contracts: readonly Contract[]): Registry =>
  registryOf(contracts, TENANT_FIELD);
