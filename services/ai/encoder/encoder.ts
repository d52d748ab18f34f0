/** The language model as the service sees it. It may be missing, slow or broken, and then the rules decide alone. */
import type { Clock } from "#backbone/basics";
import { messageOfError } from "#backbone/support";
import { POOL_LIMITS, workerPool } from "#shared/workers/pool";
import type { Embed } from "./embedding.ts";
import { isInstalled } from "./files.ts";
import type { embed } from "./worker.ts";

export interface Encoder {
  isAvailable(): boolean;
  /** @returns null if the model is not available, or fails */
  use<R>(work: (embed: Embed) => Promise<R>): Promise<R | null>;
}

export interface EncoderOptions {
  /** null: the model is turned off. */
  folder: string | null;
  clock: Clock;
  warn: (line: string) => void;
  count: (outcome: "done" | "failed") => void;
  /** For one embedding, which may have to load the model first. The thread is ended after that. */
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
  // A thread of its own, so that the model is in memory once, and never waits for an import or a PDF.
  const inThread = workerPool({ ...POOL_LIMITS, threads: 1, maxMs });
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
