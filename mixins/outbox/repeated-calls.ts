/**
 * Knows which actions were called from a function that may run again, such as a handler. Such an action commits
 * separately in every run, so it must not write.
 */
import type { CallingOptions, Context } from "moleculer";
import { findRun, getScope, isCallContext } from "../base/mongo/scope.ts";
import { getField } from "../base/util/values/get-field.ts";
import { createHiddenField } from "../base/util/values/hidden-field.ts";
import { isRunningCall } from "./call-deadline.ts";
import { NotRepeatableError } from "./errors.ts";

/**
 * Marks a call in its options. The async context can't tell, because a bulkhead starts a waiting action in the context
 * of another call.
 */
const REPEATED = Symbol("repeated");
/** The mark as it travels to another node. */
type RepeatedMeta = { $repeated?: true };

type Handler = (ctx: Context) => Promise<unknown>;

const keyedCalls = createHiddenField<Context, true>();

/** Records that the call runs under an idempotency key, which makes it safe to repeat. */
export const noteKeyedCall = (ctx: Context): void => keyedCalls.set(ctx, true);

/**
 * Returns the error for a write of the call, or undefined if the call may write.
 * @param explicitCtx the call that the application has named. The call of the async context counts only while it runs,
 * because a timer may have inherited it
 */
export function findWriteError(explicitCtx?: Context | null): Error | undefined {
  const ctx = explicitCtx ?? getScope().ctx;
  if (!ctx?.action || !(explicitCtx || isRunningCall(ctx))) return undefined;
  const isRepeated = REPEATED in Object(ctx.options) || getField(ctx.meta, "$repeated");
  return isRepeated && getField(ctx.action, "repeatable") !== true && !keyedCalls.get(ctx)
    ? new NotRepeatableError(String(ctx.action.name))
    : undefined;
}

/** Whether Moleculer's retry policy makes the call. Its context has the options of the first try. */
export const isRetry = (options: CallingOptions | undefined): boolean =>
  Boolean(getField(options?.ctx, "_retryAttempts")) &&
  !isCallContext(options?.ctx as Context);

/** Adds options to a call. With the option `ctx`, Moleculer reads them from that context, so a copy of it gets them. */
export function addOptions(
  options: CallingOptions | undefined,
  added: CallingOptions,
): CallingOptions {
  if (!options?.ctx) return { ...options, ...added };
  const ctx = options.ctx.copy();
  ctx.options = { ...ctx.options, ...added };
  ctx.meta = added.meta ?? ctx.meta;
  return { ...options, ...added, ctx };
}

/** Returns the options of a call, with the mark if the calling code may run again. */
export function markIfRepeated(
  options: CallingOptions | undefined,
): CallingOptions | undefined {
  if (isRetry(options)) return options;
  const { ctx, tx } = getScope();
  const parent = options?.ctx ?? options?.parentCtx;
  // An application's queue or mutex may run one call's code in the async context of another call.
  const isForeignScope = parent && parent !== ctx && isCallContext(parent);
  const run = isForeignScope ? undefined : findRun(tx);
  const isRepeated =
    (run && !run.hasSucceeded && !run.runsOnce) ||
    findWriteError(isForeignScope ? parent : undefined);
  return isRepeated
    ? addOptions(options, { [REPEATED]: true } as CallingOptions)
    : options;
}

/** Wraps the call of a remote action, to send the mark with it. */
export const sendRepeatedMark =
  (next: Handler): Handler =>
  (ctx) => {
    if (!(REPEATED in Object(ctx.options))) return next(ctx);
    // The mark goes into a copy, because simultaneous calls may share the caller's `meta`.
    const { meta } = ctx;
    ctx.meta = { ...meta, $repeated: true };
    return next(ctx).finally(() => {
      const { $repeated: _, ...fields }: RepeatedMeta = ctx.meta;
      ctx.meta = Object.assign(meta, fields);
    });
  };

/** Moves a received mark out of `ctx.meta`, which the action's own calls and events would inherit. */
export function receiveRepeatedMark(ctx: Context): void {
  const meta: RepeatedMeta = ctx.meta;
  if (!meta.$repeated) return;
  delete meta.$repeated;
  ctx.options = { ...ctx.options, [REPEATED]: true } as CallingOptions;
}
