/** Typed calls to other services through Moleculer. */
import { type Context, Errors, type ServiceBroker } from "moleculer";
import { UnavailableError } from "../util/errors/errors.ts";
import { isServiceUnavailable } from "../util/errors/failure.ts";
import type { ActionName } from "./contract.ts";
import type { Call } from "./tools.ts";

/**
 * Returns a typed function that calls Moleculer actions, and throws an `UnavailableError` if the called service is
 * unavailable. With a context as the caller, the user and the correlation id are passed on.
 */
export function createCall(caller: Context | ServiceBroker): Call {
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
 * Calls one of the library's internal actions. No contract declares their types, so the caller must specify the result
 * type `R`.
 */
export async function callInternal<R>(
  call: Call,
  action: string,
  params: object,
): Promise<R> {
  return (await call(action as ActionName, params as never)) as R;
}
