/**
 * Removes the hidden data that releases up to 2.0.0 left in pictures and videos. A chain of jobs cleans one file at a
 * time. A file that can't be cleaned stays as it is, and its job is kept as failed, so that an operator sees it.
 */
import { hash } from "node:crypto";
import { buffer } from "node:stream/consumers";
import { isDeepStrictEqual } from "node:util";
import type { Db } from "mongodb";
import type { JobKind, Tx } from "#backbone";
import { backOff, HOUR_MS } from "#backbone/basics";
import type { Doc } from "#backbone/support";
import { isAppError } from "#shared/domain/app-error-regenerator";
import type { DomainMigration } from "#shared/domain/parts";
import { FileNotCleanedError } from "../errors.ts";
import { FILE_BUCKET, type FileMetadata, THUMBNAIL_ID } from "../file.ts";
import { isPictureOrVideo, stripMetadata } from "../metadata/remove-metadata.ts";
import { convertPicture, readMetadata } from "../pictures.ts";
import { CLEANED, createFileStore } from "../stored-files.ts";

type ContentFields = Pick<FileMetadata, "bytes" | "sha256">;
type FileRecord = Pick<FileMetadata, "name" | "type">;

/** Says where a service keeps its files and their records. */
interface FileOwner<S extends string, R> {
  /** The GridFS bucket, if it is not that of `storeFile`. */
  bucket?: string;
  /** Returns a record that refers to the stored file. */
  findRecord(db: Db, id: string): Promise<R | null>;
  /** Returns the API's paths that delete the file. An operator can't find the file by the id of its content. */
  findPaths(record: R, db: Db): string[] | Promise<string[]>;
  /** Writes the new size and hash wherever they are stored, and returns a record, or null if the file has been deleted. */
  updateRecord(tx: Tx<S>, id: string, fields: ContentFields): Promise<object | null>;
}

const MAX_FAILURES = 10;

export function createFileCleaning<S extends string, R extends FileRecord>({
  bucket = FILE_BUCKET,
  findRecord,
  findPaths,
  updateRecord,
}: FileOwner<S, R>): { migration: DomainMigration<S>; job: JobKind<S, { id: string }> } {
  const kind = `clean-${bucket.replace("_", "-")}`;
  const fileStore = createFileStore(bucket);
  const storedFiles = (tx: Tx<S>) =>
    tx.collection<Doc & { metadata?: object }>(`${bucket}.files`);
  const scheduleNext = async (tx: Tx<S>, afterId: string): Promise<void> => {
    const next = await storedFiles(tx).findOne(
      { _id: { $gt: afterId, $not: THUMBNAIL_ID }, metadata: { $exists: false } },
      { sort: { _id: 1 } },
    );
    if (next) await tx.schedule({ kind, key: next._id, data: { id: next._id } });
  };
  const finish = async (tx: Tx<S>, id: string, metadata: object): Promise<void> => {
    await storedFiles(tx).updateOne({ _id: id }, { $set: { metadata } });
    await scheduleNext(tx, id);
  };
  return {
    migration: (_db, _logger, store) => store.inTransaction((tx) => scheduleNext(tx, "")),
    job: {
      kind,
      concurrency: 1,
      async run({ data: { id } }, { store: { db } }) {
        const record = await findRecord(db, id);
        // An old node may still be storing the record, so the file is left for the migration's second run.
        if (!record) return (tx) => scheduleNext(tx, id);
        if (!isPictureOrVideo(record.type)) return (tx) => finish(tx, id, CLEANED);
        const original = await buffer(fileStore.open(db, id));
        const content = await clean(await findPaths(record, db), original, record.type);
        const fields = { bytes: content.length, sha256: hash("sha256", content) };
        return async (tx) => {
          if (!content.equals(original) && (await updateRecord(tx, id, fields))) {
            await fileStore.drop(tx, id);
            await fileStore.store(tx, [{ id, name: record.name, content }]);
          }
          await finish(tx, id, CLEANED);
        };
      },
      retryAfter: (failures, error) =>
        error instanceof FileNotCleanedError || failures >= MAX_FAILURES
          ? null
          : backOff(failures, 1_000, HOUR_MS),
      giveUp:
        ({ data: { id } }) =>
        (tx) =>
          finish(tx, id, { isCleaned: false }),
    },
  };
}

/**
 * Returns the cleaned file, after checking that it can replace the only copy: a second cleaning must read it and change
 * nothing, and a picture must look the same. For a video, the cleaning itself compares the samples.
 */
async function clean(paths: string[], original: Buffer, type: string): Promise<Buffer> {
  const fail = (reason: string): never => {
    throw new FileNotCleanedError(
      `The file at ${paths.join(" and ")} (${type}) keeps its hidden data. ${reason}`,
    );
  };
  const strip = (content: Buffer): Promise<Buffer> =>
    stripMetadata(content, type).catch((error: unknown) =>
      isAppError(error) && error.status === 415
        ? fail("It is damaged.")
        : Promise.reject(error),
    );
  const cleaned = await strip(original);
  if (cleaned.equals(original)) return original;
  const isIntact =
    (await strip(cleaned)).equals(cleaned) &&
    (type.startsWith("video/") ||
      isDeepStrictEqual(await describe(cleaned), await describe(original)));
  return isIntact ? cleaned : fail("Without them, it would look different.");
}

/** Returns what a viewer sees of a picture. `pixels` is undefined if sharp can't decode them, as in a HEIC file. */
async function describe(content: Buffer): Promise<object> {
  const { autoOrient, hasAlpha, icc, delay, loop } = (await readMetadata(content)) ?? {};
  const pixels = await convertPicture(content, (picture) =>
    picture.resize(256, 256, { fit: "fill" }).raw(),
  );
  return { autoOrient, hasAlpha, icc, delay, loop, pixels };
}
