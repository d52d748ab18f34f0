/** A thread receives a message in one piece, so a long list crosses as bytes that are read piece by piece. */
import { deserialize, serialize } from "node:v8";
import { inChunks } from "#backbone/basics";

/** `items` exists only for the compiler. */
export type Packed<T> = Uint8Array[] & { readonly items?: T };

export async function pack<T>(items: readonly T[]): Promise<Packed<T>> {
  const packed: Packed<T> = [];
  for await (const piece of inChunks(items)) packed.push(serialize(piece));
  return packed;
}

export async function unpack<T>(packed: Packed<T>): Promise<T[]> {
  const items: T[] = [];
  for await (const [bytes] of inChunks(packed, 1))
    items.push(...deserialize(bytes as Uint8Array));
  return items;
}
