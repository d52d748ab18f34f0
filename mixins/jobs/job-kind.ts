/**
 * The types with which an application declares a job type, and the function `jobKind`, which lets the compiler check a
 * job's data.
 */

import type { JobDoc, JobRequest, KeyedJobRequest } from "../outbox/job-row.ts";
import type { BackgroundStore } from "../outbox/store.ts";
import type { Tx } from "../outbox/tx.ts";
import type { AwaitedEvent, EndTogether, JobTools, Retry } from "./job.ts";
import type { DeclaredJobKind } from "./kinds.ts";

// biome-ignore lint/suspicious/noExplicitAny: data without a declared type are `any`, like Moleculer's `ctx.params`
type Untyped = any;

/**
 * What a job may return: a function that stores the result through `tx`, or any other value. It is not simply
 * `unknown`, because TypeScript could then not infer the type of that function's `tx`.
 */
// biome-ignore lint/suspicious/noConfusingVoidType: a job's `run` may return nothing
type JobResult = ((tx: Tx) => unknown) | NonNullable<unknown> | null | undefined | void;

interface Tools extends Omit<JobTools<never>, "store"> {
  readonly store: BackgroundStore<string>;
}

export interface JobKindOptions<D extends object = Untyped>
  extends Omit<
    DeclaredJobKind,
    "run" | "waitsFor" | "retryAfter" | "giveUp" | "endTogether"
  > {
  /**
   * Does the job's work. It may run again after a crash, so pass the job's `_id` to external systems as an idempotency
   * key. It may return a function that stores the result through `tx`.
   */
  run(job: JobDoc<D>, tools: Required<Tools>): JobResult | Promise<JobResult>;
  /**
   * Names an event that the job must wait for. The job is postponed while such an event has been committed, but the
   * service has not handled it yet.
   */
  waitsFor?(
    job: JobDoc<D>,
    tools: Tools,
  ): AwaitedEvent | undefined | Promise<AwaitedEvent | undefined>;
  /** Returns the milliseconds until the next run after this many failures, or null to let the job fail permanently. */
  retryAfter?(failures: number, error: unknown, job: JobDoc<D>, now: Date): Retry | null;
  /** Called when the job has failed permanently. Like `run`, it may return a function that gets a `tx`. */
  giveUp?(job: JobDoc<D>, error: unknown): JobResult;
  readonly endTogether?: EndTogether<string, Untyped>;
}

/**
 * A job type as it is written in the option `kinds`. It must stay assignable to and from `AnyJobKind`, because
 * applications pass jobs and tools between both types.
 */
export interface InlineJobKind extends Omit<DeclaredJobKind, "run"> {
  run(
    job: Untyped,
    tools: Omit<JobTools<never>, "throttle"> & { readonly throttle?: Untyped },
  ): Promise<JobResult>;
}

type JobOptions<D> = Pick<JobRequest, "key" | "dueAt" | "lane"> & { data: D };

export interface TypedJobKind<D extends object> extends InlineJobKind {
  /** Creates a job of this type, to pass to `tx.schedule`. For `tx.reschedule`, the job must have a `key`. */
  job(options: JobOptions<D> & Pick<KeyedJobRequest, "key">): KeyedJobRequest;
  job(options: JobOptions<D>): JobRequest;
}

/**
 * Declares a job type together with the type of its data, so that the compiler checks the data where a job is scheduled
 * and where it runs.
 * @example
 * const confirm = jobKind<{ sku: string }>({ kind: "confirm", run: ({ data }) => sendMail(data.sku) });
 * await tx.schedule(confirm.job({ data: { sku: "A-1" } }));
 */
export const jobKind = <D extends object = Untyped>(
  options: JobKindOptions<D> & ThisType<Untyped>,
): TypedJobKind<D> => ({
  ...(options as InlineJobKind),
  job: (job) => ({ ...job, kind: options.kind }) as KeyedJobRequest,
});
