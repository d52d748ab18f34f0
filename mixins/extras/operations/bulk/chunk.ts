/**
 * Updates the chunks of a bulk operation. A chunk is a document that lists up to 100 of the selected dead letters. When
 * a chunk is split, the new chunk gets an id that sorts directly after it.
 */

import { libraryCollection } from "../../../base/mongo/library-collection.ts";
import type { Tx } from "../../../outbox/tx.ts";
import { CHUNKS, type ChunkDoc, type ChunkItem } from "./repository.ts";

const chunkCollection = (tx: Tx) => libraryCollection<ChunkDoc>(tx, CHUNKS);

/**
 * Marks a chunk as `begun`, which means that its dead letters may have been changed. If it has more than `maxCount`
 * dead letters, the others are moved into a new chunk that comes next.
 */
export async function beginChunk(
  tx: Tx,
  chunk: ChunkDoc,
  maxCount: number,
): Promise<ChunkDoc> {
  if (chunk.state === "begun") return chunk;
  const [deadLetters, overflow] = [
    chunk.letters.slice(0, maxCount),
    chunk.letters.slice(maxCount),
  ];
  await chunkCollection(tx).updateOne(
    { _id: chunk._id },
    { $set: { state: "begun", letters: deadLetters } },
  );
  if (overflow.length > 0)
    await chunkCollection(tx).insertOne({
      ...chunk,
      _id: `${chunk._id}+`,
      letters: overflow,
    });
  return { ...chunk, letters: deadLetters };
}

export async function finishChunk(
  tx: Tx,
  { _id }: ChunkDoc,
  deadLetters: ChunkItem[],
): Promise<void> {
  await chunkCollection(tx).updateOne(
    { _id },
    { $set: { state: "done", letters: deadLetters } },
  );
}

/**
 * Moves the dead letters that a dry run has refused into a separate chunk, which is marked as done. The others stay in
 * this chunk, and `isSifted` records that it needs no further dry run.
 * @param deadLetters the chunk's dead letters, each with its outcome in the dry run
 */
export async function splitOffRefused(
  tx: Tx,
  chunk: ChunkDoc,
  deadLetters: ChunkItem[],
): Promise<void> {
  const refusedItems = deadLetters.filter(({ outcome }) => outcome === "refused");
  if (refusedItems.length === deadLetters.length)
    return finishChunk(tx, chunk, refusedItems);
  const waitingItems = deadLetters
    .filter(({ outcome }) => outcome !== "refused")
    .map((deadLetter): ChunkItem => ({ ...deadLetter, outcome: "waiting" }));
  await chunkCollection(tx).updateOne(
    { _id: chunk._id },
    { $set: { letters: waitingItems, isSifted: true } },
  );
  if (refusedItems.length > 0)
    await chunkCollection(tx).insertOne({
      ...chunk,
      _id: `${chunk._id}!`,
      state: "done",
      letters: refusedItems,
    });
}
