/** Writes the documents of a collection as raw BSON into gzip files of limited size. */
import { createHash } from "node:crypto";
import { createWriteStream } from "node:fs";
import { join } from "node:path";
import { Readable } from "node:stream";
import { pipeline } from "node:stream/promises";
import { createGzip } from "node:zlib";
import type { StoredFile } from "./manifest.ts";

/** BSON per file, and per chunk, in bytes. */
const FILE_BYTES = 256 * 1024 ** 2;
const CHUNK_BYTES = 1024 ** 2;
/** Twice as fast as gzip's default of 6, for a tenth more space (measured with tickets). */
const LEVEL = 1;

export interface Dump {
  /** Folder of the backup. */
  folder: string;
  /** Path below it without number and extension: `tickets/outbox`. */
  name: string;
  /** Reports the number of additional bytes read. */
  onRead: (bytes: number) => void;
  fileBytes?: number;
}

/** Empty collections have no file. Memory use is limited to one MongoDB batch and one chunk. */
export async function dumpCollection(
  documents: AsyncIterable<unknown>,
  { folder, name, onRead, fileBytes = FILE_BYTES }: Dump,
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
    const sum = createHash("sha256");
    await pipeline(
      Readable.from(chunksOf(first.value, source, fileBytes, file, onRead)),
      createGzip({ level: LEVEL }),
      async function* (packed: AsyncIterable<Buffer>) {
        for await (const part of packed) {
          sum.update(part);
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
    files.push({ ...file, sha256: sum.digest("hex") });
  }
}

async function* chunksOf(
  first: unknown,
  source: AsyncIterator<unknown>,
  fileBytes: number,
  file: { documents: number; bytes: number },
  onRead: (bytes: number) => void,
): AsyncGenerator<Buffer> {
  let waiting = [rawOf(first)];
  let size = waiting[0]?.length ?? 0;
  const chunk = (): Buffer => {
    file.documents += waiting.length;
    file.bytes += size;
    onRead(size);
    return Buffer.concat(waiting, size);
  };
  while (file.bytes + size < fileBytes) {
    const next = await source.next();
    if (next.done) break;
    const raw = rawOf(next.value);
    waiting.push(raw);
    size += raw.length;
    if (size < CHUNK_BYTES) continue;
    yield chunk();
    [waiting, size] = [[], 0];
  }
  if (size > 0) yield chunk();
}

function rawOf(document: unknown): Uint8Array {
  if (document instanceof Uint8Array) return document;
  throw new TypeError("The driver returned a parsed document.");
}
