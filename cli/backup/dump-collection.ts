/** Writes the documents of a collection as raw BSON into gzip files of limited size. */
import { createHash } from "node:crypto";
import { createWriteStream } from "node:fs";
import { join } from "node:path";
import { Readable } from "node:stream";
import { pipeline } from "node:stream/promises";
import { createGzip } from "node:zlib";
import type { StoredFile } from "./manifest.ts";

/** The number of uncompressed BSON bytes after which the dump continues in a new file. */
const MAX_FILE_BYTES = 256 * 1024 ** 2;
/** Documents are passed to gzip in chunks of about this size. */
const CHUNK_BYTES = 1024 ** 2;
/**
 * Level 1 is twice as fast as gzip's default level 6, and needs only 10 % more space (measured with ticket documents).
 */
const GZIP_LEVEL = 1;

export interface DumpOptions {
  /** The folder of the backup. */
  folder: string;
  /**
   * The path of the dump's files within `folder`, without number and extension. For example, `tickets/outbox` gives
   * `tickets/outbox.1.bson.gz`.
   */
  name: string;
  /** Called after each chunk of documents, with the chunk's size in bytes. */
  onRead: (bytes: number) => void;
  fileBytes?: number;
}

/**
 * Writes a collection's documents to numbered gzip files, and returns a description of each file. An empty collection
 * gets no file. Only one MongoDB batch and one chunk are in memory at a time.
 */
export async function dumpCollection(
  documents: AsyncIterable<unknown>,
  { folder, name, onRead, fileBytes = MAX_FILE_BYTES }: DumpOptions,
): Promise<StoredFile[]> {
  const source = documents[Symbol.asyncIterator]();
  const files: StoredFile[] = [];
  for (;;) {
    const first = await source.next();
    if (first.done) return files;
    const file = {
      path: `${name}.${files.length + 1}.bson.gz`,
      documents: 0,
      bytes: 0,
      storedBytes: 0,
    };
    const hash = createHash("sha256");
    await pipeline(
      Readable.from(readChunks(first.value, source, fileBytes, file, onRead)),
      createGzip({ level: GZIP_LEVEL }),
      async function* (compressedChunks: AsyncIterable<Buffer>) {
        for await (const part of compressedChunks) {
          hash.update(part);
          file.storedBytes += part.length;
          yield part;
        }
      },
      createWriteStream(join(folder, file.path), {
        flags: "wx",
        mode: 0o600,
        flush: true,
      }),
    );
    files.push({ ...file, sha256: hash.digest("hex") });
  }
}

async function* readChunks(
  first: unknown,
  source: AsyncIterator<unknown>,
  fileBytes: number,
  file: { documents: number; bytes: number },
  onRead: (bytes: number) => void,
): AsyncGenerator<Buffer> {
  let pendingDocs = [asRawBson(first)];
  let size = pendingDocs[0]?.length ?? 0;
  const toChunk = (): Buffer => {
    file.documents += pendingDocs.length;
    file.bytes += size;
    onRead(size);
    return Buffer.concat(pendingDocs, size);
  };
  while (file.bytes + size < fileBytes) {
    const next = await source.next();
    if (next.done) break;
    const raw = asRawBson(next.value);
    pendingDocs.push(raw);
    size += raw.length;
    if (size < CHUNK_BYTES) continue;
    yield toChunk();
    [pendingDocs, size] = [[], 0];
  }
  if (size > 0) yield toChunk();
}

function asRawBson(document: unknown): Uint8Array {
  if (document instanceof Uint8Array) return document;
  throw new TypeError("The driver returned a parsed document.");
}
