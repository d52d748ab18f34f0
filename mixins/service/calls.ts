/** What the middleware does around the calls of actions, for the transaction in whose function they are made. */
import type { CallingOptions, Context } from "moleculer";
import { enterCall, findRun, getScope } from "../mongo/scope.ts";
import { isServiceUnavailable } from "../util/errors/failure.ts";
import { rethrowFromBackbone } from "../util/errors/origin.ts";

type Handler = (ctx: Context) => Promise<unknown>;
/** `ctx.call` reads the `meta` of the callee from `ctx`. */
type Calling = Promise<unknown> & { ctx?: Context | undefined };
export type Call = (action: string, params: unknown, options?: CallingOptions) => Calling;

const prepareCall = (): Promise<void> | undefined =>
  findRun(getScope().tx)?.prepareCall();

function noteOrigin(error: unknown): never {
  if (isServiceUnavailable(error)) rethrowFromBackbone(error);
  throw error;
}

export const guardCalls =
  (next: Call): Call =>
  (action, params, options) => {
    let ctx: Context | undefined;
    const call = (): Promise<unknown> => {
      const calling = next(action, params, options);
      ctx = calling.ctx;
      return calling.catch(noteOrigin);
    };
    const result = prepareCall()?.then(call) ?? call();
    // Middlewares and `ctx.call` may assign it too.
    return Object.defineProperty(result, "ctx", {
      get: () => ctx,
      set(given: Context) {
        ctx = given;
      },
    });
  };

/** `this.actions.name()` does not pass `guardCalls`. */
export const scopeAction =
  (next: Handler): Handler =>
  (ctx) =>
    prepareCall()?.then(() => enterCall(ctx, next)) ?? enterCall(ctx, next);

export const scopeListener =
  (next: Handler): Handler =>
  (ctx) =>
    enterCall(ctx, next);
