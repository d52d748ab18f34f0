/** Splits long lists into chunks, so that the event loop can serve other requests between two chunks. */
import { setImmediate as nextTurn } from "node:timers/promises";

/** The default number of items in a chunk. Converting, writing or reading this many documents takes about 10 ms. */
export const CHUNK_SIZE = 500;

/**
 * Yields the items in chunks, and lets the event loop run before each chunk except the first. So a short list causes no
 * delay.
 */
export async function* inChunks<T>(
  items: readonly T[],
  size = CHUNK_SIZE,
): AsyncGenerator<T[]> {
  for (let start = 0; start < items.length; start += size) {
    if (start > 0) await nextTurn();
    yield items.slice(start, start + size);
  }
}

/**
 * Yields the items of a cursor or other async iterable in arrays of `size`. It adds no pauses, because a cursor already
 * frees the event loop whenever it fetches a batch.
 */
export async function* inPages<T>(
  items: AsyncIterable<T>,
  size: number,
): AsyncGenerator<T[]> {
  let page: T[] = [];
  for await (const item of items) {
    if (page.push(item) < size) continue;
    yield page;
    page = [];
  }
  if (page.length > 0) yield page;
}
