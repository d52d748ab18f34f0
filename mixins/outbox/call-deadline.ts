/**
 * Keeps a call from storing a change after its caller has stopped waiting. If the call's time is nearly up, its first
 * transaction is rejected with an error that says that nothing was changed. Whatever may have changed something turns
 * this off, so that started work is finished.
 */
import { type Context, Errors } from "moleculer";
import { getScope } from "../base/mongo/scope.ts";
import { OverloadedError } from "../base/util/errors/errors.ts";
import { isOverloaded } from "../base/util/errors/failure.ts";
import { createHiddenField } from "../base/util/values/hidden-field.ts";

/**
 * A transaction needs this share of its call's time limit to be left, but at most `MAX_RESERVE_MS`. That covers the
 * other functions of a shared transaction, the commit and the response.
 */
const RESERVED_SHARE = 0.2;
const MAX_RESERVE_MS = 2_000;

type Handler = (ctx: Context) => Promise<unknown>;

export interface CallDeadline {
  /** The time of `performance.now()` from which the transaction is too late. */
  readonly at: number;
  /** Returns the error for the caller if the transaction must not begin, or run again. */
  check(): Error | undefined;
}

interface CallState {
  /**
   * Counts the transactions and remote calls that may have changed something. A call shares this object with the local
   * actions that it calls.
   */
  changes: { count: number };
  /** The number of running local actions that this call has called. */
  openCalls: number;
  isRunning: boolean;
  /** The time of `performance.now()` at which the action's own work began, which includes its `before` hooks. */
  beganAt?: number;
}

/**
 * A remote action that has changed nothing returns its context's id in this field. Without that proof, it counts as a
 * change, because its node may not have this version of the library.
 */
type UnchangedMeta = { $unchanged?: string };

const states = createHiddenField<Context, CallState>();

const isFromOtherNode = (ctx: Context): boolean => ctx.nodeID !== ctx.broker?.nodeID;

/** Returns the time of `performance.now()` at which the call's time limit began to run. */
function getStartTime({ startHrTime }: Context): number {
  const [seconds, nanoseconds] = startHrTime ? process.hrtime(startHrTime) : [0, 0];
  return performance.now() - seconds * 1e3 - nanoseconds / 1e6;
}

function getCallerState(ctx: Context): CallState | undefined {
  const callerCtx = ctx.options?.parentCtx ?? getScope().ctx;
  return callerCtx && callerCtx !== ctx ? getState(callerCtx) : undefined;
}

const getParentState = (ctx: Context): CallState | undefined =>
  isFromOtherNode(ctx) ? undefined : getCallerState(ctx);

function getState(ctx: Context): CallState {
  let state = states.get(ctx);
  if (state) return state;
  state = { changes: { count: 0 }, openCalls: 0, isRunning: false };
  // The state is stored first, because inside a listener, the search for its emitter's caller leads back to the listener.
  states.set(ctx, state);
  state.changes = getParentState(ctx)?.changes ?? state.changes;
  return state;
}

export const isRunningCall = (ctx: Context): boolean =>
  states.get(ctx)?.isRunning === true;

/** Records that the call may have changed something, so that none of its further transactions is rejected. */
export function noteChange(ctx: Context | null | undefined): void {
  if (!ctx) return;
  getState(ctx).changes.count++;
  // A fallback may change something when the action has already set this field.
  if (ctx.meta) delete (ctx.meta as UnchangedMeta).$unchanged;
}

/**
 * Counts it as a change if an action has itself used more than half of its time. It may have charged a card meanwhile,
 * and every repetition would charge the card again, and be just as late.
 * @param hasKey whether the call has an idempotency key. Without one, a change after the time-out would be repeated
 */
export function noteSlowWork(ctx: Context | null | undefined, hasKey: boolean): void {
  const [beganAt, timeout] = [states.get(ctx)?.beganAt, ctx?.options?.timeout];
  if (beganAt === undefined || !timeout) return;
  const usedShare = (performance.now() - beganAt) / timeout;
  if (usedShare > 0.5 && (hasKey || usedShare < 1)) noteChange(ctx);
}

/**
 * Records a new transaction, and returns its deadline if it is the first of a running action with a time limit.
 * @param ctx the call that the application has passed. The call of the async context gives no deadline, because
 * background work may have inherited it
 */
export function registerTransaction(
  ctx: Context | null | undefined,
): CallDeadline | undefined {
  noteChange(ctx ?? getScope().ctx);
  const [state, timeout] = [states.get(ctx), ctx?.options?.timeout];
  if (!ctx?.startHrTime || !timeout || state?.changes.count !== 1) return undefined;
  const at =
    getStartTime(ctx) + timeout - Math.min(timeout * RESERVED_SHARE, MAX_RESERVE_MS);
  let error: Error | undefined;
  const check = (): Error | undefined => {
    const { isRunning, openCalls, changes } = state;
    const mayReject = isRunning && openCalls === 0 && changes.count === 1;
    if (error || !mayReject || performance.now() < at) return error;
    changes.count--;
    // Moleculer's retry policy and its gateway understand only their own errors.
    const { sentence, status, code } = OverloadedError;
    error = new Errors.MoleculerRetryableError(String(sentence), status, code);
    return error;
  };
  return { at, check };
}

export function throwIfLate(deadline: CallDeadline | undefined): void {
  const error = deadline?.check();
  if (error) throw error;
}

/** Wraps a local action, to record while it runs. */
export const trackLocalAction =
  (next: Handler): Handler =>
  (ctx) => {
    const [state, parent] = [getState(ctx), getParentState(ctx)];
    const { changes } = state;
    state.isRunning = true;
    state.beganAt = performance.now();
    if (parent) parent.openCalls++;
    const end = <R>(result: R): R => {
      state.isRunning = false;
      if (parent) parent.openCalls--;
      if (state.openCalls > 0) changes.count++;
      if (changes.count === 0 && isFromOtherNode(ctx))
        (ctx.meta as UnchangedMeta).$unchanged = ctx.id;
      return result;
    };
    return next(ctx).then(end, (error: unknown) => {
      end(error);
      // A called action has changed nothing, but this action has, so it must not pass that claim on.
      if (changes.count === 0 || !isOverloaded(error)) throw error;
      const [action, nodeID] = [String(ctx.action?.name), ctx.broker.nodeID];
      throw new Errors.RequestTimeoutError({ action, nodeID });
    });
  };

/** Wraps the call of a remote action, which counts as a change until its response says that it has made none. */
export const trackRemoteAction =
  (next: Handler): Handler =>
  (ctx) => {
    const changes = getCallerState(ctx)?.changes ?? { count: 0 };
    changes.count++;
    return next(ctx).finally(() => {
      const meta: UnchangedMeta = ctx.meta;
      if (meta.$unchanged === ctx.id) changes.count--;
      delete meta.$unchanged;
    });
  };
