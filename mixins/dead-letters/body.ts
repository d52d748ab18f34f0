/** Stores bodies of dead letters in the document, or in chunks if they approach MongoDB's limit of 16 MB. */
import { isUtf8 } from "node:buffer";
import { Binary, type ClientSession, type Db } from "mongodb";
import { ownCollection, ownName } from "../mongo/own-collection.ts";
import { withTransaction } from "../mongo/with-transaction.ts";
import type { Stored } from "./archive.ts";
import {
  DEAD_LETTER_CHUNKS,
  DEAD_LETTERS,
  type DeadLetter,
  type DeadLetterChunk,
} from "./dead-letter.ts";

/** At most 5.6 MB in base64. */
const MAX_INLINE_BYTES = 4 * 1024 * 1024;
const CHUNK_BYTES = 8 * 1024 * 1024;

const needsChunks = (content: Buffer): boolean => content.length > MAX_INLINE_BYTES;

/** A body in the document is a text if it is valid UTF-8. */
export function storedForm(content: Buffer): Stored {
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
  const chunks = ownCollection<DeadLetterChunk>(db, DEAD_LETTER_CHUNKS);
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
 * MongoDB's TTL index deletes old letters, but not their chunks. The transaction protects the chunks of a letter that
 * arrives again at the same moment.
 */
export const deleteOrphanedChunks = (db: Db): Promise<void> =>
  withTransaction(db.client, async (session) => {
    const chunks = ownCollection<DeadLetterChunk>(db, DEAD_LETTER_CHUNKS);
    const orphans = await chunks
      .aggregate<{ _id: string }>(
        [
          { $group: { _id: "$deadLetterId" } },
          {
            $lookup: {
              from: ownName(db, DEAD_LETTERS),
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

/** The original or edited bytes. */
export async function contentOf(
  db: Db,
  letter: Pick<DeadLetter, "_id" | "body" | "bodyEncoding">,
): Promise<Buffer> {
  if (letter.bodyEncoding !== "chunks")
    return Buffer.from(letter.body, letter.bodyEncoding);
  const chunks = await ownCollection<DeadLetterChunk>(db, DEAD_LETTER_CHUNKS)
    .find({ deadLetterId: letter._id })
    .sort({ index: 1 })
    .toArray();
  return Buffer.concat(
    chunks.map(({ data }) => (data instanceof Binary ? Buffer.from(data.buffer) : data)),
  );
}
