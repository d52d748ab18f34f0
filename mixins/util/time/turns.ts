/** Long lists are worked on in pieces, so that other requests get their turn on the event loop in between. */
import { setImmediate as nextTurn } from "node:timers/promises";

/** Converting, writing or reading this many documents takes about 10 ms. */
export const PIECE = 500;

/** A short list is one piece, and does not wait. */
export async function* inPieces<T>(
  items: readonly T[],
  size = PIECE,
): AsyncGenerator<T[]> {
  for (let at = 0; at < items.length; at += size) {
    if (at > 0) await nextTurn();
    yield items.slice(at, at + size);
  }
}

/** The same for a cursor, which gives others their turn itself. */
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
