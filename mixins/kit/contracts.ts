/** For domains that import this path; new ones use `#shared/contract`. It is no part of the library. */
export * from "../../services/shared/contract.ts";
// By name, because declarations can't be merged through `export *`.
export type { ActionTypes, EventTypes, ServiceDeps } from "../contracts/contract.ts";
