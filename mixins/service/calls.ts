/**
 * Middleware hooks for actions that are called from inside a transaction. `this.actions.name()` joins the transaction,
 * as a method does. Any other call runs outside it, because the balancer may choose another node.
 */
import type { CallingOptions, Context, Service } from "moleculer";
import type { CallbackRun } from "../base/mongo/run.ts";
import {
  enterCall,
  findRun,
  getScope,
  runInScope,
  type Scope,
} from "../base/mongo/scope.ts";
import {
  continueBackgroundRun,
  findBackgroundRun,
} from "../base/telemetry/background-run.ts";
import { isServiceUnavailable } from "../base/util/errors/failure.ts";
import { rethrowFromBackbone } from "../base/util/errors/origin.ts";
import { getField } from "../base/util/values/get-field.ts";
import type { IdempotencyMeta } from "../idempotency.mixin.ts";
import { watchMerge } from "../outbox/input-guard.ts";
import {
  addOptions,
  isRetry,
  markIfRepeated,
  receiveRepeatedMark,
} from "../outbox/repeated-calls.ts";
import type { Tx } from "../outbox/tx.ts";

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

type OwnAction = (params: unknown, options?: CallingOptions) => CallPromise;

/** In the options of a call that joins a transaction, this key has the caller's scope. */
const JOINED_SCOPE = Symbol("joined scope");
type JoinedScope = Scope & { tx: Tx };

/** Returns the scope of the transaction that the call has joined, if any. */
export const findJoinedScope = (
  ctx: Context | null | undefined,
): JoinedScope | undefined => Reflect.get(Object(ctx?.options), JOINED_SCOPE);

function markErrorOrigin(error: unknown): never {
  if (isServiceUnavailable(error)) rethrowFromBackbone(error);
  throw error;
}

/**
 * Makes a call with `newOptions`. If they have another `meta`, the action's changes are copied to the caller's own,
 * where Moleculer lets a caller read them.
 */
function callWithOptions(
  ownOptions: Pick<CallingOptions, "meta"> | undefined,
  newOptions: CallingOptions | undefined,
  call: (options: CallingOptions | undefined) => CallPromise,
): CallPromise {
  const [ownMeta, newMeta] = [ownOptions?.meta, newOptions?.meta];
  if (!ownMeta || !newMeta || ownMeta === newMeta) return call(newOptions);
  const sentMeta = { ...newMeta };
  const copyChanges = (): void => {
    for (const [field, value] of Object.entries(newMeta))
      if (value !== getField(sentMeta, field)) Object.assign(ownMeta, { [field]: value });
  };
  const callPromise = call(newOptions);
  callPromise.then(copyChanges, copyChanges);
  return callPromise;
}

/** Wraps a call that runs outside its caller's transaction. The transaction's buffered inserts are sent first. */
export const guardCalls =
  (next: Call): Call =>
  (action, params, ownOptions) => {
    const options = markIfRepeated(continueBackgroundRun(ownOptions));
    const call = (): CallPromise => {
      const noteMerge = options?.parentCtx && watchMerge(options.parentCtx);
      const callPromise = callWithOptions(ownOptions, options, (newOptions) =>
        next(action, params, newOptions),
      );
      if (noteMerge) {
        const note = (): void => noteMerge(callPromise.ctx?.meta);
        callPromise.then(note, note);
      }
      return Object.assign(callPromise.catch(markErrorOrigin), { ctx: callPromise.ctx });
    };
    const delayedCall: CallPromise | undefined = findRun(getScope().tx)
      ?.prepareCall(action)
      ?.then(() => {
        const callPromise = call();
        (delayedCall as CallPromise).ctx = callPromise.ctx;
        return callPromise;
      });
    return delayedCall ?? call();
  };

/** With `{ meta: ctx.meta }`, a call passes its caller's key, which applies only to the caller. */
const hasOwnKey = ({ idempotencyKey, $idempotencyOf }: IdempotencyMeta): boolean =>
  Boolean(idempotencyKey) && idempotencyKey !== $idempotencyOf?.key;

/** Makes `this.actions.name()` join the running transaction, unless the call passes an idempotency key that it honours. */
export function joinOwnActions(service: Service): void {
  const honoursKeys = getField(service.schema, "idempotent") === true;
  const actions = service.actions as Record<string, OwnAction>;
  for (const [name, action] of Object.entries(actions)) {
    const callSeparately = guardCalls((_, params, options) => action(params, options));
    actions[name] = (params, options) => {
      const run = findRun(getScope().tx);
      const isKeyed = honoursKeys && hasOwnKey(options?.meta ?? {});
      if (!run || run.hasSucceeded || isKeyed || isRetry(options))
        return callSeparately(`${service.fullName}.${name}`, params, options);
      const continued = continueBackgroundRun(options);
      // The cache must not get uncommitted data, and Moleculer's retry policy would write twice.
      const meta = { ...(continued?.ctx ?? continued)?.meta, $cache: false };
      const added = { meta, retries: 0, [JOINED_SCOPE]: getScope() };
      const joined = addOptions(continued, added);
      const call = (): CallPromise =>
        callWithOptions(options?.ctx ?? options, joined, (newOptions) =>
          action(params, newOptions),
        );
      // The action may have effects outside MongoDB, which the library's batching must not repeat.
      const begin = (): CallPromise =>
        run.prepareCall(`${service.fullName}.${name}`)?.then(call) ?? call();
      // An unawaited action still works for its handler's request when the handler has returned.
      return run.nest(() => findBackgroundRun()?.enter(begin) ?? begin(), false);
    };
  }
}

/** Runs a local action in the transaction that it has joined, or else outside its caller's transaction. */
export const wrapAction =
  (next: Handler): Handler =>
  (ctx) => {
    const scope = findJoinedScope(ctx);
    if (scope) return runJoined(ctx, scope, next);
    receiveRepeatedMark(ctx);
    return enterCall(ctx, next);
  };

/** Enters the call's scope again if a middleware with a queue has started the action in the async context of another call. */
export function restoreScope(next: Handler): Handler {
  const enter = wrapAction(next);
  return (ctx) => {
    const scope = getScope();
    return (scope.joinedCall ?? scope.ctx) === ctx ? next(ctx) : enter(ctx);
  };
}

/** The action is nested once more, because it keeps running after its caller has got a time-out. */
function runJoined(ctx: Context, scope: JoinedScope, next: Handler): Promise<unknown> {
  const run = findRun(scope.tx) as CallbackRun;
  const { broker, service } = ctx;
  return run.nest(async () => {
    const writesBefore = run.writes;
    const result = await runInScope({ ...scope, joinedCall: ctx }, () => next(ctx));
    // If the action has cleared the cache, a read before the commit may fill it with the old data again.
    if (broker.cacher && run.writes > writesBefore)
      scope.tx.afterCommit(() => broker.cacher?.clean(`${service?.fullName}.**`));
    return result;
  }, false);
}

export const wrapListener =
  (next: Handler): Handler =>
  (ctx) =>
    enterCall(ctx, next);
