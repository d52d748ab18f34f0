/**
 * Before a function runs again, takes back what it has changed in the call's `params`, `meta` and `locals`. They belong to the
 * caller, whose other code may use them at the same time. So they are compared whenever the function's code begins or ends to
 * run, which tells its changes from those of others.
 */
import type { Context } from "moleculer";
import { isCopyable } from "../mongo/snapshot.ts";
import type { TransactionAttempt } from "../mongo/transaction-attempt.ts";
import { listRunningTasks, runAsTask, type Task } from "../util/process/running-code.ts";
import { warnOnce } from "../util/process/warnings.ts";
import { partOf } from "../util/values/part-of.ts";
import { InputChangedError } from "./errors.ts";
import { type Change, ChangeFinder, isAddition, listPath } from "./input-diff.ts";

/** The runs of one transaction's function. */
export class InputRestorer {
  readonly #input: CallInput;
  #last: WatchedRun | undefined;

  constructor(ctx: Context) {
    this.#input = inputs.get(ctx) ?? watchInput(ctx);
    this.#input.isCopyable ??= isCopyable(ctx.params);
  }

  /** Runs the function, for the first time or again. */
  run<R>(attempt: TransactionAttempt, work: () => Promise<R>): Promise<R> {
    const [input, last] = [this.#input, this.#last];
    if (last) input.takeBack(last.attempt);
    if (last?.contested)
      return Promise.reject(new InputChangedError(nameField(last.contested)));
    // The content of an instance can't be put back, so no deferral may cause a second run.
    if (!input.isCopyable) attempt.writes.mayDefer = false;
    this.#last = new WatchedRun(input, attempt, last);
    return runAsTask(this.#last, work);
  }

  /** The transaction has ended. */
  close(): void {
    for (let run = this.#last; run; run = run.previous) run.hasEnded = true;
    this.#input.forgetEnded();
  }
}

/** Call it when an action or a listener begins, so that a row which it takes out of its `params` still belongs to them. */
export function watchInput(ctx: Context): CallInput {
  const input = new CallInput(ctx);
  inputs.set(ctx, input);
  return input;
}

/** The running function has begun a call, whose `meta` Moleculer will copy into its own. */
export function noteCallee(callee: Context | undefined): void {
  for (const run of listRunningTasks())
    if (run instanceof WatchedRun && !run.hasEnded) {
      run.input.look();
      run.callees.push(callee);
    }
}

class WatchedRun implements Task {
  readonly input: CallInput;
  readonly attempt: TransactionAttempt;
  readonly previous: WatchedRun | undefined;
  readonly callees: (Context | undefined)[] = [];
  hasEnded = false;
  /** One of its changes that other code has overwritten or built on. */
  contested: Change | undefined;

  constructor(input: CallInput, attempt: TransactionAttempt, previous?: WatchedRun) {
    this.input = input;
    this.attempt = attempt;
    this.previous = previous;
  }

  resume(): void {
    if (!this.hasEnded) this.input.switchTo(this);
  }

  suspend(): void {
    if (this.input.running === this) this.input.switchTo(undefined);
  }
}

interface Entry {
  readonly change: Change;
  /** undefined: other code has made it. */
  readonly by: WatchedRun | undefined;
  /** It comes from the `meta` of a called action, so the function itself has changed nothing. */
  readonly isFromCallee: boolean;
}

const inputs = new WeakMap<Context, CallInput>();

/** The input of one call, which all its transactions share. */
class CallInput {
  isCopyable: boolean | undefined;
  running: WatchedRun | undefined;
  readonly #ctx: Context;
  /** Mirrors the three fields, because a function may also replace one. */
  readonly #root: Pick<Context, "params" | "meta" | "locals">;
  readonly #finder: ChangeFinder;
  /** Oldest first, from the first change of a run that may still be repeated. */
  #entries: Entry[] = [];
  #takenBack: WeakSet<TransactionAttempt> | undefined;

  constructor(ctx: Context) {
    const { params, meta, locals } = ctx;
    this.#ctx = ctx;
    this.#root = { params, meta, locals };
    // What `locals` refers to may be shared with other calls, such as a cache.
    this.#finder = new ChangeFinder(this.#root, (live) => live !== ctx.locals);
  }

  switchTo(run: WatchedRun | undefined): void {
    this.look();
    this.running = run;
  }

  /** Notes the changes since the last look as those of the code that is running. */
  look(): void {
    const by = this.running;
    const found = this.#findChanges();
    if (found.length === 0 || (!by && this.#entries.length === 0)) return;
    // These tell of a called action's commit, which outlives the run.
    const changes = found.filter(({ key }) => !key?.startsWith("$idempotency"));
    // A branch that has outlived its run must not reach the next one.
    if (by && this.#takenBack?.has(by.attempt)) return void this.#undo(changes);
    for (const change of changes) {
      const isFromCallee =
        change.of.live === this.#ctx.meta &&
        (by?.callees ?? []).some(
          (one) => partOf(one?.meta, change.key ?? "") === change.after,
        );
      this.#entries.push({ change, by, isFromCallee });
      if (by && !isFromCallee) warnOfChange(this.#ctx, change);
    }
  }

  /** Takes back the changes of all runs in that attempt, because the members of a group fail together. */
  takeBack(attempt: TransactionAttempt): void {
    this.look();
    this.#takenBack = (this.#takenBack ?? new WeakSet()).add(attempt);
    const own = this.#entries.filter(({ by }) => by?.attempt === attempt);
    if (own.length === 0) return;
    this.#entries = this.#entries.filter(({ by }) => by?.attempt !== attempt);
    const failed = this.#undo(own.map(({ change }) => change));
    for (const { change, by, isFromCallee } of own)
      if (by && !isFromCallee && failed.has(change)) by.contested ??= change;
  }

  forgetEnded(): void {
    const first = this.#entries.findIndex(({ by }) => by && !by.hasEnded);
    this.#entries.splice(0, first < 0 ? this.#entries.length : first);
    // Each remote call brings back a copy, which would make a long loop slower with every step.
    this.#finder.forgetReplaced("meta");
  }

  #findChanges(): Change[] {
    const [root, ctx] = [this.#root, this.#ctx];
    root.params = ctx.params;
    root.meta = ctx.meta;
    root.locals = ctx.locals;
    return this.#finder.look();
  }

  /** @returns those that can't be taken back without a change of somebody else */
  #undo(changes: readonly Change[]): Set<Change> {
    const builtOn = new Set(this.#entries.map(({ change }) => change.of.addedBy));
    const failed = changes
      .toReversed()
      .filter((one) => builtOn.has(one) || !this.#finder.undo(one));
    Object.assign(this.#ctx, this.#root);
    this.#findChanges();
    return new Set(failed);
  }
}

const nameField = (change: Change): string => ["ctx", ...listPath(change)].join(".");

/** Callers may choose the names of fields, so one warning for each field could use up those of the process. */
const warned = new Set<string | undefined>();

function warnOfChange({ action }: Context, change: Change): void {
  // The driver gives every inserted document an id.
  if (warned.has(action?.name) || (change.key === "_id" && isAddition(change))) return;
  warned.add(action?.name);
  const field = nameField(change).replace(/\.\d+\b/g, "[]");
  warnOnce(
    "BACKBONE_INPUT_CHANGED",
    `The function of a transaction${action ? ` in ${action.name}` : ""} changes ${field}, and may run again; remedy: put the new value into a variable of the function, or make the change outside of it.`,
  );
}
