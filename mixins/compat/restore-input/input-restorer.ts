/**
 * The option `restoreInput`, and all that the rest of the library knows of it. Before the function of a transaction runs
 * again, its changes to the call's `params`, `meta` and `locals` are taken back.
 */
import type { Context } from "moleculer";
import type { TransactionAttempt } from "../../mongo/transaction-attempt.ts";
import { createHiddenField } from "../../util/values/hidden-field.ts";
import { getField } from "../../util/values/part-of.ts";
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
/** Runs the function of one transaction, for the first time or again. */
export type RunFunction<R> = (
  attempt: TransactionAttempt,
  work: () => Promise<R>,
) => Promise<R>;

const inputs = createHiddenField<Context, CallInput>();

export class InputRestorer {
  /** Under `strict` with `restoreInput: false`, a change is refused instead of taken back. */
  readonly #refusesChanges: boolean;

  constructor(refusesChanges: boolean) {
    this.#refusesChanges = refusesChanges;
  }

  start(broker: object): void {
    watchRunningCode(broker);
  }

  stop(broker: object): void {
    unwatchRunningCode(broker);
  }

  /** The input is watched from the start of an action or a listener, which may take a row out of it before the transaction. */
  wrapHandler(next: Handler, hasTransactions: boolean): Handler {
    return this.wrapCall((ctx: Context) => {
      if (hasTransactions) inputs.set(ctx, new CallInput(ctx, this.#refusesChanges));
      return next(ctx);
    });
  }

  /** What the called code does to `meta` is not blamed on a function that has called it. */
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
      const calling = runAsTask(callee, () => next(...args));
      const ctx = getField(calling, "ctx") as Context | undefined;
      if (ctx) for (const run of callers) run.callees.push(ctx);
      return calling;
    };
  }

  async watchTransaction<R>(
    ctx: Context,
    transact: (run: RunFunction<R>) => Promise<R>,
  ): Promise<R> {
    const input = inputs.get(ctx) ?? new CallInput(ctx, this.#refusesChanges);
    inputs.set(ctx, input);
    let last: WatchedRun | undefined;
    input.beginTransaction();
    try {
      return await transact(async (attempt, work) => {
        if (last) input.takeBack(last.attempt);
        if (last?.error) throw last.error;
        if (!input.mayDefer) attempt.writes.mayDefer = false;
        const run = new WatchedRun(input, attempt, last);
        last = run;
        const running = runAsTask(run, work);
        const result = await (run.previous
          ? running.finally(() => input.checkIds(run))
          : running);
        input.checkRun(run);
        return result;
      });
    } finally {
      for (let run = last; run; run = run.previous) run.hasEnded = true;
      input.endTransaction();
    }
  }
}

/** @returns undefined if the library must not look at the input at all */
export const createInputRestorer = (options: {
  restoreInput?: boolean;
  strict?: boolean;
}): InputRestorer | undefined =>
  options.restoreInput === false && !options.strict
    ? undefined
    : new InputRestorer(options.restoreInput === false);
