/**
 * Stores and loads the bodies of dead letters. A body that could approach MongoDB's document limit of 16 MB is split
 * into chunks in a separate collection.
 */
import { isUtf8 } from "node:buffer";
import { Binary, type ClientSession, type Db } from "mongodb";
import { libraryCollection, toPrefixedName } from "../base/mongo/library-collection.ts";
import { withTransaction } from "../base/mongo/with-transaction.ts";
import type { StoredBody } from "./archive-decision.ts";
import {
  DEAD_LETTER_CHUNKS,
  DEAD_LETTERS,
  type DeadLetter,
  type DeadLetterChunk,
} from "./dead-letter.ts";

/** The largest body that is stored in the dead letter's own document. In base64, it takes 5.6 MB. */
const MAX_INLINE_BYTES = 4 * 1024 * 1024;
const CHUNK_BYTES = 8 * 1024 * 1024;

const needsChunks = (content: Buffer): boolean => content.length > MAX_INLINE_BYTES;

/**
 * Returns the dead letter's fields for a body: UTF-8 text if possible, otherwise base64. For a large body, the field
 * `body` stays empty, and the caller must also call `writeChunks`.
 */
export function toStoredBody(content: Buffer): StoredBody {
  const bytes = content.length;
  if (needsChunks(content)) return { body: "", bodyEncoding: "chunks", bytes };
  const bodyEncoding = isUtf8(content) ? "utf8" : "base64";
  return { body: content.toString(bodyEncoding), bodyEncoding, bytes };
}

/** Replaces the chunks of a dead letter. Does nothing for a body that fits into the document. */
export async function writeChunks(
  db: Db,
  session: ClientSession,
  deadLetterId: string,
  content: Buffer,
): Promise<void> {
  if (!needsChunks(content)) return;
  const chunks = libraryCollection<DeadLetterChunk>(db, DEAD_LETTER_CHUNKS);
  await chunks.deleteMany({ deadLetterId }, { session });
  for (let index = 0; index * CHUNK_BYTES < content.length; index++) {
    const data = content.subarray(index * CHUNK_BYTES, (index + 1) * CHUNK_BYTES);
    await chunks.insertOne(
      { _id: `${deadLetterId}#${index}`, deadLetterId, index, data },
      { session },
    );
  }
}

/**
 * Deletes the chunks whose dead letter doesn't exist, because MongoDB's TTL index deletes only the dead letter itself.
 * It uses a transaction, so that it can't delete the new chunks of a dead letter that is archived again at the same
 * moment.
 */
export const deleteOrphanedChunks = (db: Db): Promise<void> =>
  withTransaction(db.client, async (session) => {
    const chunks = libraryCollection<DeadLetterChunk>(db, DEAD_LETTER_CHUNKS);
    const orphans = await chunks
      .aggregate<{ _id: string }>(
        [
          { $group: { _id: "$deadLetterId" } },
          {
            $lookup: {
              from: toPrefixedName(db, DEAD_LETTERS),
              localField: "_id",
              foreignField: "_id",
              pipeline: [{ $project: { _id: 1 } }],
              as: "letter",
            },
          },
          { $match: { letter: [] } },
        ],
        { session },
      )
      .toArray();
    if (orphans.length > 0)
      await chunks.deleteMany(
        { deadLetterId: { $in: orphans.map(({ _id }) => _id) } },
        { session },
      );
  });

/** Returns the current body of a dead letter as bytes, and reads its chunks if it has any. */
export async function loadContent(
  db: Db,
  deadLetter: Pick<DeadLetter, "_id" | "body" | "bodyEncoding">,
): Promise<Buffer> {
  if (deadLetter.bodyEncoding !== "chunks")
    return Buffer.from(deadLetter.body, deadLetter.bodyEncoding);
  const chunks = await libraryCollection<DeadLetterChunk>(db, DEAD_LETTER_CHUNKS)
    .find({ deadLetterId: deadLetter._id })
    .sort({ index: 1 })
    .toArray();
  return Buffer.concat(
    chunks.map(({ data }) => (data instanceof Binary ? Buffer.from(data.buffer) : data)),
  );
}
