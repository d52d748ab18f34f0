/** The context shared by all parts of a service. */

import type { CallingOptions } from "moleculer";
import type { ActionName, DepsOf, ParamsOf, ResultOf } from "./contract.ts";
import type { Registry } from "./registry.ts";

/** Calls another service. Throws UnavailableError if it is unavailable. */
export type Call = <K extends ActionName>(
  action: K,
  params: ParamsOf<K>,
  options?: CallingOptions,
) => Promise<ResultOf<K>>;

export interface Logger {
  debug(message: string, ...data: unknown[]): void;
  info(message: string, ...data: unknown[]): void;
  warn(message: string, ...data: unknown[]): void;
  error(message: string, ...data: unknown[]): void;
}

/** What the actions, handlers and jobs of service `O` receive. */
export interface Tools<O extends string> {
  /** Calls another service. If it is unavailable, an event waits without counting an attempt. */
  readonly call: Call;
  /** All contracts of this cluster. */
  readonly registry: Registry;
  readonly logger: Logger;
  /** The service's declared `deps`. */
  readonly deps: DepsOf<O>;
}
