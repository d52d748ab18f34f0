/**
 * Runs CPU-heavy tasks in worker threads, so that they don't block the event loop. A thread starts at its first task,
 * and ends after it has been idle for a minute.
 */
import { setImmediate as nextTurn } from "node:timers/promises";
import type { Piscina } from "piscina";
import { getField } from "#backbone/basics";
import { messageOfError } from "#backbone/support";
import { RemoteAppError } from "#shared/domain/app-error-regenerator";
import { requirePackage } from "#shared/flow/lazy";
import { TooMuchWorkError } from "./errors.ts";
import { type Outcome, restoreBuffer, type Task } from "./messages.ts";
import { createBoundedQueue, MAX_WAITING } from "./queue.ts";

export const POOL_LIMITS = {
  threads: 2,
  maxWaiting: MAX_WAITING,
  /**
   * The maximum duration of one task, not counting its time in the queue. It is well below 60 s, because a task may run
   * within a transaction, which MongoDB aborts after that time.
   */
  maxMs: 30_000,
  /** The maximum memory of one thread in megabytes, counting its heap and its buffers. */
  maxMb: 384,
};
export type PoolLimits = typeof POOL_LIMITS;

const IDLE_TIMEOUT_MS = 60_000;
const CHECK_INTERVAL_MS = 50;
/**
 * V8's own heap limit for a thread is set this far above our limit `maxMb`. The margin is large so that our check stops
 * the thread first, because V8 may end the whole process when its own limit is reached.
 */
const HEADROOM_MB = 512;

type Thread = Piscina<Task, Outcome>;

/**
 * Returns a function that runs the export `name` of `module` in a worker thread. The arguments and the result are
 * copied, so they must be plain data or Buffers. Send long lists as a `PackedList`.
 * @example const draw = inWorker<typeof drawSheet>(new URL(path, import.meta.url), "drawSheet");
 * @throws UnavailableError if too many tasks are waiting
 * @throws TooMuchWorkError if the task exceeds its time or memory limit, and any error that the export throws
 */
export type WorkerRunner = <F extends (...parameters: never[]) => unknown>(
  module: URL,
  name: string,
) => (...parameters: Parameters<F>) => Promise<Awaited<ReturnType<F>>>;

export function createWorkerPool(limits: PoolLimits): WorkerRunner {
  // Each thread has its own Piscina pool, so that we know which thread's memory to measure for a task. The list is a
  // stack, so the most recently used thread is reused first.
  const freeThreads: Thread[] = [];
  const queue = createBoundedQueue(limits.threads, limits.maxWaiting);
  const run = async (task: Task): Promise<Outcome> => {
    // Yields to the event loop first. Otherwise building large arguments and copying them to the thread would block the
    // loop in one stretch.
    await nextTurn();
    const thread = freeThreads.pop() ?? createThread(limits);
    return runWithLimits(thread, task, limits).finally(() => freeThreads.push(thread));
  };
  return (module, name) =>
    async (...parameters) => {
      const outcome = await queue(() => run({ module: module.href, name, parameters }));
      if ("value" in outcome) return restoreBuffer(outcome.value) as never;
      const { refusal: appError } = outcome;
      const { message, status, code, data } = appError;
      throw new RemoteAppError(appError.name, message, status, code, data);
    };
}

/** Wraps a module's export so that it runs in this process's shared worker pool. */
export const inWorker = createWorkerPool(POOL_LIMITS);

/**
 * Creates a Piscina pool with a single thread. Piscina starts that thread on demand, and restarts it after it has
 * ended.
 */
function createThread({ maxMb }: PoolLimits): Thread {
  const { Piscina } = requirePackage<typeof import("piscina")>("piscina");
  const pool = new Piscina<Task, Outcome>({
    filename: new URL("./thread.ts", import.meta.url).href,
    minThreads: 0,
    maxThreads: 1,
    idleTimeout: IDLE_TIMEOUT_MS,
    resourceLimits: { maxOldGenerationSizeMb: maxMb + HEADROOM_MB },
    // The thread must not inherit this process's command-line options, such as --input-type or --inspect.
    execArgv: [],
    // Atomics are turned off, because an idle thread that waits in `Atomics.wait` doesn't collect garbage.
    atomics: "disabled",
    recordTiming: false,
  });
  // Piscina emits this event if a thread fails while it has no task. A warning is enough, because the next task starts
  // a new thread.
  pool.on("error", (error) =>
    process.emitWarning(`A worker thread has failed: ${messageOfError(error)}`),
  );
  return pool;
}

async function runWithLimits(
  thread: Thread,
  task: Task,
  { maxMs, maxMb }: PoolLimits,
): Promise<Outcome> {
  const abortController = new AbortController();
  const createMemoryError = (): Error => new TooMuchWorkError(`${maxMb} MB of memory`);
  // The task's duration is measured by counting the timer's ticks instead of reading the clock, so that time in which
  // the process was suspended doesn't count.
  let checkCount = 0;
  const timer = setInterval(async () => {
    if (++checkCount * CHECK_INTERVAL_MS >= maxMs)
      abortController.abort(new TooMuchWorkError(`${maxMs / 1_000} s`));
    else if ((await measureMemoryMb(thread)) > maxMb)
      abortController.abort(createMemoryError());
  }, CHECK_INTERVAL_MS);
  try {
    return await thread.run(task, { signal: abortController.signal });
  } catch (error) {
    if (getField(error, "code") === "ERR_WORKER_OUT_OF_MEMORY") throw createMemoryError();
    throw abortController.signal.reason ?? error;
  } finally {
    clearInterval(timer);
  }
}

async function measureMemoryMb({ threads: [worker] }: Thread): Promise<number> {
  // The call fails if the thread has ended in the meantime, and the memory then counts as 0.
  const heap = await worker?.getHeapStatistics().catch(() => undefined);
  return heap ? (heap.used_heap_size + heap.external_memory) / 2 ** 20 : 0;
}
