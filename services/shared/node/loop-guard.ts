/**
 * A handler with an endless loop blocks the whole process, including its timers, and then every other process that
 * receives the event. A separate thread detects this and kills the process; its supervisor restarts it, and the broker
 * counts one delivery without a result.
 *
 * The thread counts its own checks instead of time, so that a suspended process (SIGSTOP, a sleeping laptop) is not
 * considered blocked.
 */
import { Worker } from "node:worker_threads";
import type { Middleware } from "moleculer";
import { asMiddleware } from "#backbone/support";

/** Number of checks within the limit. */
const LOOKS = 10;

const WATCHER = `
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

/** @param limitMs maximum duration of one event-loop turn in milliseconds; 0 disables it, for debuggers */
export function loopGuardMiddleware({ limitMs }: { limitMs: number }): Middleware {
  let worker: Worker | undefined;
  let timer: NodeJS.Timeout | undefined;
  return asMiddleware({
    name: "LoopGuard",
    async started() {
      if (limitMs <= 0) return;
      const ticks = new Int32Array(new SharedArrayBuffer(4));
      const everyMs = limitMs / LOOKS;
      const message = `The event loop was blocked for ${limitMs} ms; this process exits to be restarted.\n`;
      timer = setInterval(() => Atomics.add(ticks, 0, 1), everyMs / 2);
      timer.unref();
      const workerData = { ticks: ticks.buffer, looks: LOOKS, everyMs, message };
      // execArgv: our own options (--input-type, --inspect) must not apply to the thread.
      worker = new Worker(WATCHER, { eval: true, execArgv: [], workerData });
      worker.unref();
    },
    async stopped() {
      clearInterval(timer);
      await worker?.terminate();
    },
  });
}
