/**
 * Middleware hooks for actions that are called from inside a transaction. They send the transaction's buffered inserts
 * before the call, and run the called action outside the transaction.
 */

import type { CallingOptions, Context } from "moleculer";
import { enterCall, findRun, getScope } from "../base/mongo/scope.ts";
import { callInBackgroundRun } from "../base/telemetry/background-run.ts";
import { isServiceUnavailable } from "../base/util/errors/failure.ts";
import { rethrowFromBackbone } from "../base/util/errors/origin.ts";
import { watchMerge } from "../outbox/input-guard.ts";

type Handler = (ctx: Context) => Promise<unknown>;
/**
 * The promise of a call. It carries the called action's context, from which Moleculer's `ctx.call` copies `meta` back
 * to the caller.
 */
type CallPromise = Promise<unknown> & { ctx?: Context | undefined };
export type Call = (
  action: string,
  params: unknown,
  options?: CallingOptions,
) => CallPromise;

const prepareCall = (action: string): Promise<void> | undefined =>
  findRun(getScope().tx)?.prepareCall(action);

function markErrorOrigin(error: unknown): never {
  if (isServiceUnavailable(error)) rethrowFromBackbone(error);
  throw error;
}

export const guardCalls =
  (next: Call): Call =>
  (action, params, options) => {
    const call = (): CallPromise => {
      const noteMerge = options?.parentCtx && watchMerge(options.parentCtx);
      const callPromise = callInBackgroundRun(options, (continued) =>
        next(action, params, continued),
      );
      if (noteMerge) {
        const note = (): void => noteMerge(callPromise.ctx?.meta);
        callPromise.then(note, note);
      }
      return Object.assign(callPromise.catch(markErrorOrigin), { ctx: callPromise.ctx });
    };
    const delayedCall: CallPromise | undefined = prepareCall(action)?.then(() => {
      const callPromise = call();
      (delayedCall as CallPromise).ctx = callPromise.ctx;
      return callPromise;
    });
    return delayedCall ?? call();
  };

/**
 * Runs a local action outside its caller's transaction. It also calls `prepareCall`, because `this.actions.name()`
 * bypasses the broker's `call` hook.
 */
export const wrapAction =
  (next: Handler): Handler =>
  (ctx) =>
    prepareCall(String(ctx.action?.name))?.then(() => enterCall(ctx, next)) ??
    enterCall(ctx, next);

export const wrapListener =
  (next: Handler): Handler =>
  (ctx) =>
    enterCall(ctx, next);
