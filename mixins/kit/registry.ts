/** The registry of the application's contracts. Events belong to buildings. */
import { type Registry, createRegistry as registryOf } from "../contracts/registry.ts";
import type { Contract } from "./contracts.ts";

export const TENANT_FIELD = "buildingId";

/** @throws Error if two contracts declare the same service or event */
export const createRegistry = (contracts: readonly Contract[]): Registry =>
  registryOf(contracts, TENANT_FIELD);
