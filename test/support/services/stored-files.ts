/** Gives a service the uncleaned files that releases up to 2.0.0 stored, and runs the migration that cleans them. */
import { hash } from "node:crypto";
import { buffer } from "node:stream/consumers";
import { pipeline } from "node:stream/promises";
import { GridFSBucket } from "mongodb";
import { PNG } from "#harness/product";
import type { DomainMigration } from "#shared/domain/parts";
import { migrate } from "../fixtures/migrate.ts";
import { buildVideo } from "../media.ts";
import type { TestService } from "./service.ts";

export const DIRTY_PNG = Buffer.concat([PNG, buildVideo()]);

/** Replaces a stored file, and returns the size and hash that it has written into the file's record. */
export async function makeDirty(
  { db }: TestService,
  collection: string,
  id: string,
  { bucket = "files", content = DIRTY_PNG } = {},
) {
  const files = new GridFSBucket(db, { bucketName: bucket });
  await files.delete(id as never);
  await pipeline([content], files.openUploadStreamWithId(id as never, "a.png"));
  const fields = { bytes: content.length, sha256: hash("sha256", content) };
  await db
    .collection<{ _id: string }>(collection)
    .updateOne({ _id: id }, { $set: fields });
  return fields;
}

export async function cleanStoredFiles<S extends string>(
  { broker, clock }: TestService,
  service: S,
  { migration }: { migration: DomainMigration<S> },
): Promise<void> {
  await migrate(broker.backbone, service, migration);
  await clock.advance(0);
}

export const readStoredFile = (
  { db }: TestService,
  id: string,
  bucketName = "files",
): Promise<Buffer> =>
  buffer(new GridFSBucket(db, { bucketName }).openDownloadStream(id as never));
