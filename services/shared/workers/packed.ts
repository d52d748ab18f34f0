/**
 * Passes long lists between threads without blocking the event loop. A thread deserialises each message in one go, so a
 * long list is sent as chunks of bytes, which the receiver deserialises one at a time.
 */
import { deserialize, serialize } from "node:v8";
import { inChunks } from "#backbone/basics";

/**
 * A list that is serialised in chunks. The property `items` only carries the item type, and doesn't exist at run time.
 */
export type PackedList<T> = Uint8Array[] & { readonly items?: T };

export async function packList<T>(items: readonly T[]): Promise<PackedList<T>> {
  const chunks: PackedList<T> = [];
  for await (const chunk of inChunks(items)) chunks.push(serialize(chunk));
  return chunks;
}

export async function unpackList<T>(chunks: PackedList<T>): Promise<T[]> {
  const items: T[] = [];
  for await (const [bytes] of inChunks(chunks, 1))
    items.push(...deserialize(bytes as Uint8Array));
  return items;
}
