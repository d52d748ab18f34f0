/** Makes this process fail in the way that a poison message specifies. */
import { setTimeout as delay } from "node:timers/promises";
import type { FaultPayload } from "./contracts.ts";

class PoisonError extends Error {
  readonly code = "POISON";
}

export async function misbehave(
  { mode = "ok", only, waitMs = 0 }: FaultPayload,
  consumer: string,
): Promise<void> {
  if (only !== undefined && only !== consumer) return;
  // PROBE_MENDED simulates a release in which the handler's bug is fixed, so that replayed dead letters succeed.
  if (process.env.PROBE_MENDED) return;
  if (mode === "throw") throw new PoisonError("told to throw");
  if (mode === "exit") process.exit(13);
  if (mode === "loop") for (;;);
  if (mode === "memory") exhaustMemory();
  if (mode === "wait") await delay(waitMs);
}

function exhaustMemory(): never {
  const chunks: string[][] = [];
  for (;;)
    chunks.push(
      Array.from({ length: 100_000 }, (_, index) => `${chunks.length}/${index}`),
    );
}
