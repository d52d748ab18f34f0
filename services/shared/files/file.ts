/**
 * Stores uploaded files, such as attachments and photos, in GridFS. It detects each file's type from its content,
 * removes camera metadata, and creates a thumbnail for pictures.
 */
import { createHash } from "node:crypto";
import { pipeline } from "node:stream/promises";
import { type Db, GridFSBucket } from "mongodb";
import { earlier, HOUR_MS } from "#backbone/basics";
import { inWorker } from "#shared/workers/pool";
import type { detectType } from "./detect-type.ts";
import { AttachmentTypeError, PictureUnreadableError } from "./errors.ts";
import { withMatchingExtension } from "./file-name.ts";
import { removeMetadata } from "./metadata/remove-metadata.ts";
import { resizePicture } from "./pictures.ts";
import { CLEANED } from "./stored-files.ts";

export const MAX_FILE_BYTES = 10 * 1024 * 1024;
/** The media types that can be uploaded: pictures, videos and PDF. Executable files and archives are not allowed. */
export const ALLOWED_FILE_TYPES: readonly string[] = [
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

/** The metadata of a stored file. */
export interface FileMetadata {
  name: string;
  type: string;
  bytes: number;
  /** The SHA-256 digest of the stored content, in hexadecimal. */
  sha256: string;
  /** The size of the thumbnail in bytes. It is absent if the file has no thumbnail. */
  smallBytes?: number;
}

export const FILE_BUCKET = "files";
/** Returns the GridFS bucket. A file is stored under its own id, and its thumbnail under that id with a suffix. */
const getBucket = (db: Db) => new GridFSBucket(db, { bucketName: FILE_BUCKET });
/** Casts a string id for GridFS. The driver's types require an ObjectId, but the driver accepts any id. */
const toGridFsId = (id: string): Parameters<GridFSBucket["delete"]>[0] => id as never;
const THUMBNAIL_SUFFIX = ".small";
export const THUMBNAIL_ID = /\.small$/;
export const toThumbnailId = (id: string): string => id + THUMBNAIL_SUFFIX;
const THUMBNAIL_BOX = { width: 480, height: 480 };

export const detectFileType = inWorker<typeof detectType>(
  new URL("./detect-type.ts", import.meta.url),
  "detectType",
);

/**
 * Detects the file's type from its content.
 * @throws AttachmentTypeError if the type is not allowed
 */
async function detectAllowedType(
  content: Buffer,
): Promise<{ type: string; extension: string }> {
  const detectedType = await detectFileType(content);
  if (!detectedType || !ALLOWED_FILE_TYPES.includes(detectedType.mime))
    throw new AttachmentTypeError(detectedType?.mime);
  return { type: detectedType.mime, extension: detectedType.ext };
}

/**
 * Stores an uploaded file and its thumbnail, and returns the file's metadata. It writes outside of any transaction,
 * because GridFS doesn't support transactions.
 * @throws AttachmentTypeError if the file's type is not allowed
 * @throws PictureUnreadableError or VideoUnreadableError if the file is too damaged to remove its metadata
 */
export async function storeFile(
  db: Db,
  id: string,
  requestedName: string,
  uploadedContent: Buffer,
): Promise<FileMetadata> {
  const { type, extension } = await detectAllowedType(uploadedContent);
  const name = withMatchingExtension(requestedName, extension);
  const content = await removeMetadata(uploadedContent, type);
  // A picture that can't be decoded is still stored, but without a thumbnail.
  const thumbnail = type.startsWith("image/")
    ? await resizePicture(content, THUMBNAIL_BOX, "webp").catch((error: unknown) => {
        if (error instanceof PictureUnreadableError) return null;
        throw error;
      })
    : null;
  await writeToBucket(db, id, name, content);
  if (thumbnail) await writeToBucket(db, toThumbnailId(id), name, thumbnail);
  const sha256 = createHash("sha256").update(content).digest("hex");
  return {
    name,
    type,
    bytes: content.length,
    sha256,
    ...(thumbnail && { smallBytes: thumbnail.length }),
  };
}

const writeToBucket = (
  db: Db,
  id: string,
  name: string,
  content: Buffer,
): Promise<void> =>
  pipeline(
    [content],
    getBucket(db).openUploadStreamWithId(toGridFsId(id), name, { metadata: CLEANED }),
  );

/**
 * Deletes a file and its thumbnail. Call it only when no document refers to the file. Errors, such as a missing file,
 * are ignored.
 */
export async function deleteFileContent(db: Db, id: string): Promise<void> {
  for (const fileId of [id, toThumbnailId(id)])
    await getBucket(db)
      .delete(toGridFsId(fileId))
      .catch(() => {});
}

/**
 * Opens a stream that reads a byte range of a stored file.
 * @param part the range, whose `end` is exclusive
 */
export const openFile = (db: Db, id: string, part: { start: number; end: number }) =>
  getBucket(db).openDownloadStream(toGridFsId(id), part);

/**
 * Deletes the files that are more than an hour old and that no document refers to. Such a file is left behind if a
 * process dies between storing the file and storing the reference to it.
 * @param collection the collection whose documents refer to files
 * @param fields the fields of those documents that contain file ids
 */
export async function deleteOrphanedFiles(
  db: Db,
  collection: string,
  now: Date,
  fields: readonly string[] = ["_id"],
): Promise<void> {
  const oldFiles = await getBucket(db)
    .find({ uploadDate: { $lt: earlier(now, HOUR_MS) } }, { projection: { _id: 1 } })
    .toArray();
  const ids = [
    ...new Set(oldFiles.map(({ _id }) => String(_id).replace(THUMBNAIL_ID, ""))),
  ];
  const idsByField = await Promise.all(
    fields.map((field) =>
      db.collection(collection).distinct(field, { [field]: { $in: ids } }),
    ),
  );
  const referencedIds = new Set(idsByField.flat());
  for (const id of ids) if (!referencedIds.has(id)) await deleteFileContent(db, id);
}
