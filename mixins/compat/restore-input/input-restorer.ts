/**
 * Implements the option `restoreInput`. Before a transaction's callback is retried, its changes to the call's input
 * (`ctx.params`, `ctx.meta` and `ctx.locals`) are undone. The rest of the library uses this feature only through this
 * file.
 */
import type { Context } from "moleculer";
import type { TransactionAttempt } from "../../mongo/transaction-attempt.ts";
import { getField } from "../../util/values/get-field.ts";
import { createHiddenField } from "../../util/values/hidden-field.ts";
import { CallInput } from "./call-input.ts";
import {
  listRunningTasks,
  runAsTask,
  type Task,
  unwatchRunningCode,
  watchRunningCode,
} from "./run-as-task.ts";
import { WatchedRun } from "./watched-run.ts";

type Handler = (ctx: Context) => Promise<unknown>;
/** Runs a transaction's callback once, either for the first time or as a retry. */
export type CallbackRunner<R> = (
  attempt: TransactionAttempt,
  work: () => Promise<R>,
) => Promise<R>;

const inputs = createHiddenField<Context, CallInput>();

export class InputRestorer {
  /**
   * Whether a change of the input fails the transaction instead of being undone. This applies with `strict: true` and
   * `restoreInput: false`.
   */
  readonly #rejectsChanges: boolean;

  constructor(rejectsChanges: boolean) {
    this.#rejectsChanges = rejectsChanges;
  }

  start(broker: object): void {
    watchRunningCode(broker);
  }

  stop(broker: object): void {
    unwatchRunningCode(broker);
  }

  /**
   * Wraps an action or event listener, so that its input is watched from the start of the handler. Starting at the
   * transaction would be too late, because the handler may already have moved a row out of `ctx.params` into a
   * variable.
   */
  wrapHandler(next: Handler, hasTransactions: boolean): Handler {
    return this.wrapCall((ctx: Context) => {
      if (hasTransactions) inputs.set(ctx, new CallInput(ctx, this.#rejectsChanges));
      return next(ctx);
    });
  }

  /**
   * Wraps the calling of an action. If a transaction's callback makes the call, the action's changes to `meta` are then
   * recorded as the action's, and not as the callback's.
   */
  wrapCall<A extends unknown[], R>(next: (...args: A) => R): (...args: A) => R {
    return (...args) => {
      const callers = listRunningTasks().filter((task) => task instanceof WatchedRun);
      if (callers.every((run) => run.hasEnded)) return next(...args);
      const callee: Task = {
        resume() {
          for (const run of callers) run.isInCallee = true;
        },
        get hasEnded() {
          return callers.every((run) => run.hasEnded);
        },
      };
      const callPromise = runAsTask(callee, () => next(...args));
      const ctx = getField(callPromise, "ctx") as Context | undefined;
      if (ctx) for (const run of callers) run.callees.push(ctx);
      return callPromise;
    };
  }

  async watchTransaction<R>(
    ctx: Context,
    transact: (run: CallbackRunner<R>) => Promise<R>,
  ): Promise<R> {
    const input = inputs.get(ctx) ?? new CallInput(ctx, this.#rejectsChanges);
    inputs.set(ctx, input);
    let lastRun: WatchedRun | undefined;
    input.beginTransaction();
    try {
      return await transact(async (attempt, work) => {
        if (lastRun) input.undoAttempt(lastRun.attempt);
        if (lastRun?.error) throw lastRun.error;
        if (!input.mayDefer) attempt.writes.mayDefer = false;
        const run = new WatchedRun(input, attempt, lastRun);
        lastRun = run;
        const runPromise = runAsTask(run, work);
        const result = await (run.previous
          ? runPromise.finally(() => input.undoRolledBackIds(run))
          : runPromise);
        input.checkRun(run);
        return result;
      });
    } finally {
      for (let run = lastRun; run; run = run.previous) run.hasEnded = true;
      input.endTransaction();
    }
  }
}

/**
 * Creates the `InputRestorer` for the given options.
 * @returns undefined if `restoreInput` and `strict` are both off, so that the input is not watched at all
 */
export const createInputRestorer = (options: {
  restoreInput?: boolean;
  strict?: boolean;
}): InputRestorer | undefined =>
  options.restoreInput === false && !options.strict
    ? undefined
    : new InputRestorer(options.restoreInput === false);
