/**
 * Stores uploaded files for all services: the content in GridFS, with the type detected from the content, without
 * camera metadata, and with a thumbnail for large pictures.
 */
import { createHash } from "node:crypto";
import { pipeline } from "node:stream/promises";
import { type Db, GridFSBucket } from "mongodb";
import { earlier, HOUR_MS } from "#backbone/basics";
import { inWorker } from "#shared/workers/pool";
import type { fileTypeFromBuffer } from "./detect-type.ts";
import { AttachmentTypeError, PictureUnreadableError } from "./errors.ts";
import { namedByType } from "./file-name.ts";
import { smallPicture, withoutTraces } from "./pictures.ts";

export const MAX_BYTES = 10 * 1024 * 1024;
/** Only pictures, videos and PDF: nothing executable, no archives. */
export const TYPES: readonly string[] = [
  "image/jpeg",
  "image/png",
  "image/webp",
  "image/gif",
  "image/heic",
  "image/heif",
  "image/avif",
  "application/pdf",
  "video/mp4",
  "video/quicktime",
];

/** Metadata of a stored file. */
export interface FileFacts {
  name: string;
  type: string;
  bytes: number;
  /** Hexadecimal. */
  sha256: string;
  /** Size of the thumbnail in bytes. Absent: there is none. */
  smallBytes?: number;
}

/** The `_id` is that of the file; thumbnails add a suffix. */
const bucketOf = (db: Db) => new GridFSBucket(db, { bucketName: "files" });
/** The driver's types require ObjectId, but it accepts any id. */
const idOf = (id: string): Parameters<GridFSBucket["delete"]>[0] => id as never;
const SMALL = ".small";
export const smallId = (id: string): string => id + SMALL;
const SMALL_BOX = { width: 480, height: 480 };

export const typeOf = inWorker<typeof fileTypeFromBuffer>(
  new URL("./detect-type.ts", import.meta.url),
  "fileTypeFromBuffer",
);

/** Detects the type from the content. @throws AttachmentTypeError */
async function sniff(content: Buffer): Promise<{ type: string; extension: string }> {
  const found = await typeOf(content);
  if (!found || !TYPES.includes(found.mime)) throw new AttachmentTypeError(found?.mime);
  return { type: found.mime, extension: found.ext };
}

/** Stores the content outside of any transaction, because GridFS does not support them. @throws AttachmentTypeError */
export async function storeFile(
  db: Db,
  id: string,
  asked: string,
  sent: Buffer,
): Promise<FileFacts> {
  const { type, extension } = await sniff(sent);
  const name = namedByType(asked, extension);
  const content = await withoutTraces(sent, type);
  // An unreadable picture is kept without a thumbnail.
  const small = type.startsWith("image/")
    ? await smallPicture(content, SMALL_BOX, "webp").catch((error: unknown) => {
        if (error instanceof PictureUnreadableError) return null;
        throw error;
      })
    : null;
  await put(db, id, name, content);
  if (small) await put(db, smallId(id), name, small);
  const sha256 = createHash("sha256").update(content).digest("hex");
  return {
    name,
    type,
    bytes: content.length,
    sha256,
    ...(small && { smallBytes: small.length }),
  };
}

const put = (db: Db, id: string, name: string, content: Buffer): Promise<void> =>
  pipeline([content], bucketOf(db).openUploadStreamWithId(idOf(id), name));

/** For files that nothing refers to. A missing file is not an error. */
export async function dropFile(db: Db, id: string): Promise<void> {
  for (const one of [id, smallId(id)])
    await bucketOf(db)
      .delete(idOf(one))
      .catch(() => {});
}

/** @param part the end is exclusive */
export const openFile = (db: Db, id: string, part: { start: number; end: number }) =>
  bucketOf(db).openDownloadStream(idOf(id), part);

/**
 * Deletes files whose process died before it could store a reference to them. @param collection contains the
 * references @param fields of the references that contain ids of files
 */
export async function dropOrphans(
  db: Db,
  collection: string,
  now: Date,
  fields: readonly string[] = ["_id"],
): Promise<void> {
  const old = await bucketOf(db)
    .find({ uploadDate: { $lt: earlier(now, HOUR_MS) } }, { projection: { _id: 1 } })
    .toArray();
  const ids = [...new Set(old.map(({ _id }) => String(_id).replace(SMALL, "")))];
  const known = await Promise.all(
    fields.map((field) =>
      db.collection(collection).distinct(field, { [field]: { $in: ids } }),
    ),
  );
  const kept = new Set(known.flat());
  for (const id of ids) if (!kept.has(id)) await dropFile(db, id);
}
