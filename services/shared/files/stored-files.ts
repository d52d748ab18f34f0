/**
 * Writes GridFS files within a transaction, so that a file exists if and only if the document that refers to it exists.
 * The driver's own upload doesn't support transactions, so this module inserts GridFS's file and chunk documents
 * directly.
 */
import type { Readable } from "node:stream";
import { Binary, type Db, GridFSBucket } from "mongodb";
import type { Doc, SessionCollection } from "#backbone/support";

/** The default chunk size of GridFS, in bytes. */
const CHUNK_SIZE = 255 * 1024;

/** The GridFS metadata of a file that has no hidden data. A migration cleans the files that lack them. */
export const CLEANED = { isCleaned: true };

interface FileDoc extends Doc {
  length: number;
  chunkSize: number;
  uploadDate: Date;
  filename: string;
  metadata?: object;
}
interface ChunkDoc extends Doc {
  files_id: string;
  n: number;
  data: Binary;
}

export interface NewFile {
  id: string;
  name: string;
  content: Buffer;
  metadata?: object;
}

/** The parts of a transaction that are needed to write files. */
interface FileWriter {
  readonly now: Date;
  collection<T extends Doc>(name: string): SessionCollection<T>;
}

export interface FileStore {
  store(tx: FileWriter, files: readonly NewFile[]): Promise<void>;
  open(db: Db, id: string): Readable;
  drop(tx: FileWriter, id: string): Promise<void>;
  ensureIndexes(db: Db): Promise<void>;
}

export function createFileStore(bucketName: string): FileStore {
  const [FILES, CHUNKS] = [`${bucketName}.files`, `${bucketName}.chunks`];
  return {
    async store(tx, files) {
      if (files.length === 0) return;
      const uploadDate = tx.now;
      await tx.collection<FileDoc>(FILES).insertMany(
        files.map(({ id: _id, name: filename, content: { length }, metadata }) => ({
          _id,
          length,
          chunkSize: CHUNK_SIZE,
          uploadDate,
          filename,
          ...(metadata && { metadata }),
        })),
      );
      await tx.collection<ChunkDoc>(CHUNKS).insertMany(files.flatMap(toChunkDocs));
    },
    open: (db, id) =>
      new GridFSBucket(db, { bucketName }).openDownloadStream(id as never),
    async drop(tx, id) {
      await tx.collection<FileDoc>(FILES).deleteOne({ _id: id });
      await tx.collection<ChunkDoc>(CHUNKS).deleteMany({ files_id: id });
    },
    async ensureIndexes(db) {
      await db
        .collection<ChunkDoc>(CHUNKS)
        .createIndex({ files_id: 1, n: 1 }, { unique: true });
    },
  };
}

function toChunkDocs({ id, content }: NewFile): ChunkDoc[] {
  return Array.from({ length: Math.ceil(content.length / CHUNK_SIZE) }, (_, n) => {
    const data = new Binary(content.subarray(n * CHUNK_SIZE, (n + 1) * CHUNK_SIZE));
    return { _id: `${id}/${n}`, files_id: id, n, data };
  });
}
