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
    const call = (): Calling => {
      const calling = next(action, params, options);
      return Object.assign(calling.catch(noteOrigin), { ctx: calling.ctx });
    };
    const later: Calling | undefined = prepareCall()?.then(() => {
      const calling = call();
      (later as Calling).ctx = calling.ctx;
      return calling;
    });
    return later ?? call();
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
