/** Reports this process's live memory to the runner, after a full garbage collection. */
import { setFlagsFromString } from "node:v8";
import { runInNewContext } from "node:vm";

export const HOW_MUCH = "how much memory?";

/** Megabytes: heap and buffers. */
export interface MemoryAnswer {
  heldMb: number;
}

export function answerForMemory(): void {
  process.on("message", (message) => {
    if (message !== HOW_MUCH) return;
    setFlagsFromString("--expose-gc");
    (runInNewContext("gc") as () => void)();
    const { heapUsed, external } = process.memoryUsage();
    process.send?.({ heldMb: (heapUsed + external) / 1024 ** 2 } satisfies MemoryAnswer);
  });
}
