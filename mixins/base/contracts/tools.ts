/** The types of the helpers that a service's actions, handlers and jobs receive. */

import type { CallingOptions, Service } from "moleculer";
import type { ActionName, DepsOf, ParamsOf, ResultOf } from "./contract.ts";
import type { Registry } from "./registry.ts";

/** Calls a Moleculer action. Throws an `UnavailableError` if the action's service is unavailable. */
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

/** The helpers that the actions, handlers and jobs of the service `O` receive. */
export interface Tools<O extends string> {
  /**
   * Calls a Moleculer action. If its service is unavailable, the event that is being handled waits for up to a day
   * without using up an attempt.
   */
  readonly call: Call;
  /** The contracts of all services, which declare their events and schemas. */
  readonly registry: Registry;
  readonly logger: Logger;
  /** The dependencies that the service has declared in `deps`. */
  readonly deps: DepsOf<O>;
}

/** The helpers of a service together with the service, from which those of each handler and job are made. */
export interface ServiceTools<O extends string> extends Tools<O> {
  readonly self: Service;
}
