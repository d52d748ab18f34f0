/**
 * Gives the service access to the local language model, which runs in a worker thread. If the model is not installed,
 * is too slow or fails, callers get null and use only the built-in rules.
 */
import type { Clock } from "#backbone/basics";
import { messageOfError } from "#backbone/support";
import { createWorkerPool, POOL_LIMITS } from "#shared/workers/pool";
import type { Embed } from "./embedding.ts";
import { isInstalled } from "./files.ts";
import type { embed } from "./worker.ts";

export interface Encoder {
  isAvailable(): boolean;
  /**
   * Runs `work` with a function that computes embeddings, and returns its result. Returns null if the model is
   * unavailable or fails.
   */
  use<R>(work: (embed: Embed) => Promise<R>): Promise<R | null>;
}

export interface EncoderOptions {
  /** The folder with the model's files, or null if the model is turned off. */
  folder: string | null;
  clock: Clock;
  warn: (line: string) => void;
  count: (outcome: "done" | "failed") => void;
  /**
   * The time limit for computing one embedding, which may include loading the model. The worker thread is terminated if
   * it takes longer.
   */
  maxMs?: number;
}

const PAUSE_MS = 60_000;

export function createEncoder({
  folder,
  clock,
  warn,
  count,
  maxMs = POOL_LIMITS.maxMs,
}: EncoderOptions): Encoder {
  // The model gets exactly one thread of its own. So it is loaded into memory only once, and never waits for other work
  // in threads, such as reading an imported file or a PDF.
  const inThread = createWorkerPool({ ...POOL_LIMITS, threads: 1, maxMs });
  const run = inThread<typeof embed>(new URL("./worker.ts", import.meta.url), "embed");
  let pausedUntil = 0;
  const isAvailable = (): boolean =>
    folder !== null && clock().getTime() >= pausedUntil && isInstalled(folder);
  return {
    isAvailable,
    async use(work) {
      if (folder === null || !isAvailable()) return null;
      try {
        const result = await work((text) => run(folder, text));
        count("done");
        return result;
      } catch (error) {
        pausedUntil = clock().getTime() + PAUSE_MS;
        count("failed");
        warn(
          `The language model has failed (${messageOfError(error)}), so the rules decide alone for a minute. If this lasts, run \`residents model --force\`.`,
        );
        return null;
      }
    },
  };
}
