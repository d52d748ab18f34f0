/** Restores the documents of a collection in batches. */
import { createReadStream } from "node:fs";
import { pipeline } from "node:stream/promises";
import { createGunzip } from "node:zlib";
import { BSON, type Collection, type Document } from "mongodb";

/** The approximate number of BSON bytes in one `insertMany`. */
const BATCH_BYTES = 4 * 1024 ** 2;
/**
 * BSON options that preserve all types. Without them, the double 3.0 would be restored as the integer 3, and a 64-bit
 * integer as a double.
 */
const PRESERVE_TYPES = {
  promoteValues: false,
  promoteLongs: false,
  bsonRegExp: true,
} as const;
/**
 * Insert options that don't wait for the disk. This is safe because the restore ends with a journaled write, which also
 * makes all earlier writes durable.
 */
const FAST_INSERT = { writeConcern: { w: 1 }, ordered: false, forceServerObjectId: true };

export async function loadFile(
  path: string,
  collection: Collection<Document>,
  onWritten: (bytes: number) => void,
): Promise<number> {
  let documentCount = 0;
  await pipeline(createReadStream(path), createGunzip(), async (source) => {
    for await (const batch of readBatches(source)) {
      const documents = batch.map((raw) => BSON.deserialize(raw, PRESERVE_TYPES));
      await collection.insertMany(documents, FAST_INSERT);
      documentCount += batch.length;
      onWritten(batch.reduce((sum, { length }) => sum + length, 0));
    }
  });
  return documentCount;
}

/**
 * Splits a stream of concatenated BSON documents into batches of whole documents. Each document begins with its length.
 */
export async function* readBatches(
  source: AsyncIterable<Buffer>,
  batchBytes = BATCH_BYTES,
): AsyncGenerator<Buffer[]> {
  let parts: Buffer[] = [];
  let size = 0;
  for await (const part of source) {
    parts.push(part);
    size += part.length;
    if (size < batchBytes) continue;
    const { documents, rest } = splitDocuments(Buffer.concat(parts, size));
    if (documents.length > 0) yield documents;
    [parts, size] = [[rest], rest.length];
  }
  const { documents, rest } = splitDocuments(Buffer.concat(parts, size));
  if (documents.length > 0) yield documents;
  if (rest.length > 0)
    throw new Error(`The file ends with an incomplete document (${rest.length} bytes).`);
}

function splitDocuments(bytes: Buffer): { documents: Buffer[]; rest: Buffer } {
  const documents: Buffer[] = [];
  let offset = 0;
  while (offset + 4 <= bytes.length) {
    const end = offset + bytes.readInt32LE(offset);
    if (end > bytes.length) break;
    documents.push(bytes.subarray(offset, end));
    offset = end;
  }
  return { documents, rest: bytes.subarray(offset) };
}
