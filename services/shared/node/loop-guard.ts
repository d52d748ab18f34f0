/**
 * Kills the process if its event loop is blocked for too long. An event handler with an endless loop blocks the whole
 * process, including its timers, so a separate thread must detect this. The supervisor then restarts the process.
 * RabbitMQ counts one failed delivery of the event, which keeps the event from blocking one process after another for
 * ever. The thread counts its own checks instead of measuring time, so that a suspended process (SIGSTOP, a sleeping
 * laptop) is not considered blocked.
 */
import { Worker } from "node:worker_threads";
import type { Middleware } from "moleculer";

/**
 * The number of checks within `limitMs`. The process is killed if this many checks in a row find the event loop
 * blocked.
 */
const CHECKS_PER_LIMIT = 10;

const WATCHER_SOURCE = `
  const { workerData } = require("node:worker_threads");
  const ticks = new Int32Array(workerData.ticks);
  let seen = 0;
  let looks = 0;
  setInterval(() => {
    const now = Atomics.load(ticks, 0);
    looks = now === seen ? looks + 1 : 0;
    seen = now;
    if (looks < workerData.looks) return;
    require("node:fs").writeSync(2, workerData.message);
    process.kill(process.pid, "SIGKILL");
  }, workerData.everyMs);`;

/**
 * Returns the middleware that kills the process if its event loop is blocked.
 * @param limitMs the maximum time in milliseconds for which the loop may be blocked. 0 turns the guard off, for
 * debugging.
 */
export function loopGuardMiddleware({ limitMs }: { limitMs: number }): Middleware {
  let worker: Worker | undefined;
  let timer: NodeJS.Timeout | undefined;
  return {
    name: "LoopGuard",
    async started() {
      if (limitMs <= 0) return;
      const ticks = new Int32Array(new SharedArrayBuffer(4));
      const everyMs = limitMs / CHECKS_PER_LIMIT;
      const message = `The event loop was blocked for ${limitMs} ms; this process exits to be restarted.\n`;
      timer = setInterval(() => Atomics.add(ticks, 0, 1), everyMs / 2);
      timer.unref();
      const workerData = {
        ticks: ticks.buffer,
        looks: CHECKS_PER_LIMIT,
        everyMs,
        message,
      };
      // `execArgv` is empty so that the thread doesn't inherit this process's options, such as --input-type or
      // --inspect.
      worker = new Worker(WATCHER_SOURCE, { eval: true, execArgv: [], workerData });
      worker.unref();
    },
    async stopped() {
      clearInterval(timer);
      await worker?.terminate();
    },
  };
}
