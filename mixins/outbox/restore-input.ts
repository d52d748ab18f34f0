/**
 * Puts a call's `params`, `meta` and `locals` back before a function runs again. They belong to the caller, whose other code
 * may use them at the same time. So they stay as they are if another transaction of the call has run beside this one, or if
 * they have changed while the function was waiting.
 */
import type { Context } from "moleculer";
import { settlePromises } from "../mongo/operation-queue.ts";
import type { Run } from "../mongo/run.ts";
import { isCopyable } from "../mongo/snapshot.ts";
import { Checkpoint } from "../util/values/checkpoint.ts";

/** An import has a transaction for each row. So larger `params` are no longer saved once three of them have overwritten nothing. */
const SMALL = 200;
const PROOFS = 3;
/** A transaction stops looking for changes when it has compared this many values. */
const MAX_COMPARED = 20_000;

/** What an action with an idempotency key has put into the `meta` of its calls. */
export interface KeyedMeta {
  /** Tells the actions that a running one calls that the key in their `meta` is not theirs. */
  $idempotencyOf?: { action: string; key: string };
  /** Tells that action, by its key, of a commit that a second run would repeat. */
  $idempotencyCommitted?: string;
}

/** The transactions of a call, and what the last one that saved the input has found. */
interface Usage {
  begun: number;
  running: number;
  /** How many have left large `params` as they were. */
  proofs: number;
  isCopyable: boolean;
}

const usages = new WeakMap<Context, Usage>();

export class CallInput {
  readonly #ctx: Context;
  readonly #usage: Usage;
  /** Its place among the transactions of the call. 0: another one was running when it began. */
  readonly #number: number;
  /** undefined: nothing is put back. */
  #saved: Checkpoint | undefined;
  /** Large `params` as they were at its beginning. */
  #large: Checkpoint | undefined;
  #compared = 0;
  /** The input as it was when the function began to wait. */
  #atRest: Checkpoint | undefined;
  #waits = 0;
  #hasRun = false;

  constructor(ctx: Context) {
    const usage = usages.get(ctx) ?? {
      begun: 0,
      running: 0,
      proofs: 0,
      isCopyable: true,
    };
    usages.set(ctx, usage);
    usage.begun++;
    this.#number = usage.running++ === 0 ? usage.begun : 0;
    this.#ctx = ctx;
    this.#usage = usage;
  }

  /** Runs the transaction's function, for the first time or again. */
  run<R>(run: Run, work: () => Promise<R>): Promise<R> {
    this.#resume();
    if (this.#number !== this.#usage.begun) this.#saved = undefined;
    else if (!this.#hasRun) this.#save();
    else this.#restore();
    this.#hasRun = true;
    // The content of an instance can't be put back, so no deferral may cause a second run.
    if (!this.#usage.isCopyable) run.attempt.writes.mayDefer = false;
    run.onWait = () => this.#pause();
    // The caller goes on when the function waits for the first time.
    queueMicrotask(() => this.#compare());
    const working = work();
    this.#look();
    return working.finally(() => this.#pause());
  }

  /** The transaction has ended. */
  close(): void {
    this.#usage.running--;
    this.#saved = undefined;
    if (this.#large) this.#usage.proofs += this.#large.isOverwritten ? -Infinity : 1;
  }

  #save(): void {
    const { params } = this.#ctx;
    this.#saved = this.#copy();
    if (this.#usage.proofs >= PROOFS) return;
    this.#usage.isCopyable = isCopyable(params);
    const own = this.#saved.size > SMALL ? new Checkpoint(params) : undefined;
    if (own && own.size > SMALL) this.#large = own;
  }

  #restore(): void {
    const meta: KeyedMeta = this.#ctx.meta ?? {};
    // A called action's commit outlives the run that has called it.
    const { $idempotencyCommitted } = meta;
    this.#saved?.restore();
    if ($idempotencyCommitted) Object.assign(meta, { $idempotencyCommitted });
  }

  /** The wait begins when all branches of the function have come to rest. @returns what ends it */
  #pause(): () => void {
    const wait = ++this.#waits;
    if (this.#saved)
      void settlePromises().then(() => wait === this.#waits && this.#look());
    return () => this.#resume();
  }

  #resume(): void {
    this.#waits++;
    this.#compare();
  }

  #look(): void {
    this.#compared += this.#saved?.size ?? 0;
    if (this.#saved && this.#compared <= MAX_COMPARED) this.#atRest = this.#copy();
  }

  #compare(): void {
    if (this.#atRest && !this.#atRest.equals(this.#copy())) this.#saved = undefined;
    this.#atRest = undefined;
  }

  #copy(): Checkpoint {
    const { params, meta, locals } = this.#ctx;
    const checkpoint = new Checkpoint([this.#usage.proofs < PROOFS && params, meta]);
    // What they refer to may be shared with other calls, such as a cache.
    if (locals) checkpoint.saveMembers(locals);
    return checkpoint;
  }
}
