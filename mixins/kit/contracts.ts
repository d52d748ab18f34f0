/**
 * Keeps this import path working for existing code. New code imports `#shared/contract`. This file is not part of the
 * library.
 */
export * from "../../services/shared/contract.ts";
// These interfaces are exported by name, because TypeScript's declaration merging does not work through `export *`.
export type { ActionTypes, EventTypes, ServiceDeps } from "../contracts/contract.ts";
