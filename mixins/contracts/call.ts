/** Typed calls to other services through Moleculer. */
import { type Context, Errors, type ServiceBroker } from "moleculer";
import { UnavailableError } from "../util/errors/errors.ts";
import { isServiceUnavailable } from "../util/errors/failure.ts";
import type { ActionName } from "./contract.ts";
import type { Call } from "./tools.ts";

/** Wraps `ctx.call`, which passes on the actor and correlation id, or `broker.call`. */
export function callOf(caller: Context | ServiceBroker): Call {
  return async (action, params, options) => {
    try {
      return (await caller.call(action, params, options)) as never;
    } catch (error) {
      if (error instanceof Errors.MoleculerError && isServiceUnavailable(error)) {
        throw new UnavailableError(
          `${String(action).split(".")[0]} is currently unavailable.`,
          {
            cause: error.name,
          },
        );
      }
      throw error;
    }
  };
}

/**
 * Calls one of the backbone's internal actions. They are in no contract, so the caller must know the type of the
 * result.
 */
export async function callInternal<R>(
  call: Call,
  action: string,
  params: object,
): Promise<R> {
  return (await call(action as ActionName, params as never)) as R;
}
