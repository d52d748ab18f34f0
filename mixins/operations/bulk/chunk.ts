/** Changes the letters of a chunk during a step. Each keeps its position in the selection. */

import { ownCollection } from "../../mongo/own-collection.ts";
import type { Tx } from "../../outbox/tx.ts";
import { CHUNKS, type ChunkDoc, type ChunkLetter } from "./repository.ts";

const chunksIn = (tx: Tx) => ownCollection<ChunkDoc>(tx, CHUNKS);

/** Marks the chunk's letters as possibly changed. Letters beyond the current limit become the next chunk. */
export async function begin(tx: Tx, chunk: ChunkDoc, most: number): Promise<ChunkDoc> {
  if (chunk.state === "begun") return chunk;
  const [letters, rest] = [chunk.letters.slice(0, most), chunk.letters.slice(most)];
  await chunksIn(tx).updateOne({ _id: chunk._id }, { $set: { state: "begun", letters } });
  if (rest.length > 0)
    await chunksIn(tx).insertOne({ ...chunk, _id: `${chunk._id}+`, letters: rest });
  return { ...chunk, letters };
}

export async function finished(
  tx: Tx,
  { _id }: ChunkDoc,
  letters: ChunkLetter[],
): Promise<void> {
  await chunksIn(tx).updateOne({ _id }, { $set: { state: "done", letters } });
}

/** Removes refused letters; the others keep waiting. @param letters results of a dry run */
export async function sifted(
  tx: Tx,
  chunk: ChunkDoc,
  letters: ChunkLetter[],
): Promise<void> {
  const refused = letters.filter(({ outcome }) => outcome === "refused");
  if (refused.length === letters.length) return finished(tx, chunk, refused);
  const waiting = letters
    .filter(({ outcome }) => outcome !== "refused")
    .map((letter): ChunkLetter => ({ ...letter, outcome: "waiting" }));
  await chunksIn(tx).updateOne(
    { _id: chunk._id },
    { $set: { letters: waiting, isSifted: true } },
  );
  if (refused.length > 0)
    await chunksIn(tx).insertOne({
      ...chunk,
      _id: `${chunk._id}!`,
      state: "done",
      letters: refused,
    });
}
