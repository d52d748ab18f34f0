/** Threads for work that would hold the event loop. They start at the first task, and end when they are idle. */
import { setImmediate as nextTurn } from "node:timers/promises";
import type { Piscina } from "piscina";
import { getField } from "#backbone/basics";
import { messageOfError } from "#backbone/support";
import { RemoteAppError } from "#shared/domain/app-error-regenerator";
import { requirePackage } from "#shared/flow/lazy";
import { TooMuchWorkError } from "./errors.ts";
import { type Outcome, received, type Task } from "./messages.ts";
import { boundedQueue, MAX_WAITING } from "./queue.ts";

export const POOL_LIMITS = {
  threads: 2,
  maxWaiting: MAX_WAITING,
  /** For one task, without its wait. Tasks may run within a transaction, which MongoDB ends after 60 s. */
  maxMs: 30_000,
  /** For one thread: its heap and its buffers. */
  maxMb: 384,
};
export type PoolLimits = typeof POOL_LIMITS;

const IDLE_MS = 60_000;
const LOOK_EVERY_MS = 50;
/** V8 may end the whole process when a thread reaches its heap limit, so that limit lies far above ours. */
const HEADROOM_MB = 512;

type Thread = Piscina<Task, Outcome>;

/**
 * Makes a function that runs an export of `module` in a thread. Its parameters and its result are copied: plain data,
 * or a Buffer. Long lists go as `Packed`.
 * @example const draw = inWorker<typeof drawSheet>(new URL(path, import.meta.url), "drawSheet");
 * @throws UnavailableError if too many tasks wait, TooMuchWorkError, and what the export throws
 */
export type InWorker = <F extends (...parameters: never[]) => unknown>(
  module: URL,
  name: string,
) => (...parameters: Parameters<F>) => Promise<Awaited<ReturnType<F>>>;

export function workerPool(limits: PoolLimits): InWorker {
  // One Piscina for each thread tells whose memory a task uses. The thread that was used last is used next.
  const free: Thread[] = [];
  const queue = boundedQueue(limits.threads, limits.maxWaiting);
  const run = async (task: Task): Promise<Outcome> => {
    // Copying large parameters must not add to the turn that has made them.
    await nextTurn();
    const thread = free.pop() ?? newThread(limits);
    return runLimited(thread, task, limits).finally(() => free.push(thread));
  };
  return (module, name) =>
    async (...parameters) => {
      const outcome = await queue(() => run({ module: module.href, name, parameters }));
      if ("value" in outcome) return received(outcome.value) as never;
      const { refusal } = outcome;
      const { message, status, code, data } = refusal;
      throw new RemoteAppError(refusal.name, message, status, code, data);
    };
}

/** The pool of this process. */
export const inWorker = workerPool(POOL_LIMITS);

/** Piscina starts it on demand, and again after it has ended. */
function newThread({ maxMb }: PoolLimits): Thread {
  const { Piscina } = requirePackage<typeof import("piscina")>("piscina");
  const pool = new Piscina<Task, Outcome>({
    filename: new URL("./thread.ts", import.meta.url).href,
    minThreads: 0,
    maxThreads: 1,
    idleTimeout: IDLE_MS,
    resourceLimits: { maxOldGenerationSizeMb: maxMb + HEADROOM_MB },
    // Our own options (--input-type, --inspect) must not apply to the threads.
    execArgv: [],
    // A thread that waits in Atomics.wait collects no garbage.
    atomics: "disabled",
    recordTiming: false,
  });
  // A thread without a task has failed. The next task starts another.
  pool.on("error", (error) =>
    process.emitWarning(`A worker thread has failed: ${messageOfError(error)}`),
  );
  return pool;
}

async function runLimited(
  thread: Thread,
  task: Task,
  { maxMs, maxMb }: PoolLimits,
): Promise<Outcome> {
  const end = new AbortController();
  const tooLarge = (): Error => new TooMuchWorkError(`${maxMb} MB of memory`);
  // Looks are counted instead of time, so that a suspended process does not use it up.
  let looks = 0;
  const timer = setInterval(async () => {
    if (++looks * LOOK_EVERY_MS >= maxMs)
      end.abort(new TooMuchWorkError(`${maxMs / 1_000} s`));
    else if ((await usedMb(thread)) > maxMb) end.abort(tooLarge());
  }, LOOK_EVERY_MS);
  try {
    return await thread.run(task, { signal: end.signal });
  } catch (error) {
    if (getField(error, "code") === "ERR_WORKER_OUT_OF_MEMORY") throw tooLarge();
    throw end.signal.reason ?? error;
  } finally {
    clearInterval(timer);
  }
}

async function usedMb({ threads: [worker] }: Thread): Promise<number> {
  // Fails if the thread has ended in the meantime.
  const heap = await worker?.getHeapStatistics().catch(() => undefined);
  return heap ? (heap.used_heap_size + heap.external_memory) / 2 ** 20 : 0;
}
