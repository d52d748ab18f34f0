/** Tells the parent process on request how much memory this process uses after a full garbage collection. */
import { setFlagsFromString } from "node:v8";
import { runInNewContext } from "node:vm";

export const MEMORY_REQUEST = "how much memory?";

/** The reply to a memory request. `heldMb` is the size of the heap and the buffers, in megabytes. */
export interface MemoryReply {
  heldMb: number;
}

export function serveMemoryRequests(): void {
  process.on("message", (message) => {
    if (message !== MEMORY_REQUEST) return;
    setFlagsFromString("--expose-gc");
    (runInNewContext("gc") as () => void)();
    const { heapUsed, external } = process.memoryUsage();
    process.send?.({ heldMb: (heapUsed + external) / 1024 ** 2 } satisfies MemoryReply);
  });
}
