/** Restores the documents of a collection in batches. */
import { createReadStream } from "node:fs";
import { pipeline } from "node:stream/promises";
import { createGunzip } from "node:zlib";
import { BSON, type Collection, type Document } from "mongodb";

/** BSON per insert, in bytes. */
const BATCH_BYTES = 4 * 1024 ** 2;
/** Preserves all types. Otherwise 3.0 would become the integer 3, and a 64-bit integer a float. */
const EXACT = { promoteValues: false, promoteLongs: false, bsonRegExp: true } as const;
/** Batches do not wait for the disk, because the last write of the restore waits for all of them. */
const QUICK = { writeConcern: { w: 1 }, ordered: false, forceServerObjectId: true };

export async function loadFile(
  path: string,
  collection: Collection<Document>,
  onWritten: (bytes: number) => void,
): Promise<number> {
  let documents = 0;
  await pipeline(createReadStream(path), createGunzip(), async (source) => {
    for await (const batch of batchesOf(source)) {
      const decoded = batch.map((raw) => BSON.deserialize(raw, EXACT));
      await collection.insertMany(decoded, QUICK);
      documents += batch.length;
      onWritten(batch.reduce((sum, { length }) => sum + length, 0));
    }
  });
  return documents;
}

/** Splits the stream into documents, which begin with their length. */
export async function* batchesOf(
  source: AsyncIterable<Buffer>,
  batchBytes = BATCH_BYTES,
): AsyncGenerator<Buffer[]> {
  let parts: Buffer[] = [];
  let size = 0;
  for await (const part of source) {
    parts.push(part);
    size += part.length;
    if (size < batchBytes) continue;
    const { documents, rest } = split(Buffer.concat(parts, size));
    if (documents.length > 0) yield documents;
    [parts, size] = [[rest], rest.length];
  }
  const { documents, rest } = split(Buffer.concat(parts, size));
  if (documents.length > 0) yield documents;
  if (rest.length > 0)
    throw new Error(`The file ends with an incomplete document (${rest.length} bytes).`);
}

function split(bytes: Buffer): { documents: Buffer[]; rest: Buffer } {
  const documents: Buffer[] = [];
  let at = 0;
  while (at + 4 <= bytes.length) {
    const end = at + bytes.readInt32LE(at);
    if (end > bytes.length) break;
    documents.push(bytes.subarray(at, end));
    at = end;
  }
  return { documents, rest: bytes.subarray(at) };
}
