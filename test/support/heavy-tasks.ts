/** The tasks that the worker pool's tests run in its threads. */
import { setImmediate } from "node:timers/promises";
import { threadId } from "node:worker_threads";
import { at, InvalidInputError } from "#backbone/basics";

export const ownThread = (): number => threadId;
export const shouted = (text: Buffer): Buffer =>
  Buffer.from(text.toString().toUpperCase());

export function refuse(): never {
  throw new InvalidInputError("No.", at("/a", "is wrong"));
}
export function fail(): never {
  throw new TypeError("a bug");
}
export function spin(): never {
  for (;;);
}
/** Allocates memory endlessly, to test the memory limit. */
export async function hoard(): Promise<never> {
  const kept: object[] = [];
  for (;;) {
    kept.push(Array(10_000).fill(kept.length), Buffer.alloc(500_000, 1));
    await setImmediate();
  }
}
