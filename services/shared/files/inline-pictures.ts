/**
 * Stores the single picture of a person or a bookable room. The picture is small enough for an ordinary document, so it
 * can be changed in the same transaction as the person or room.
 */
import { hash } from "node:crypto";
import { Readable } from "node:stream";
import { Binary, type Collection, type Db } from "mongodb";
import { MalformedUploadError } from "#backbone/basics";
import type { FileInfo } from "#shared/domain/implement";
import { FileLinkError } from "./errors.ts";
import { createFileToken, loadFileSecret, readFileToken } from "./links.ts";
import type { Box } from "./pictures.ts";
import { resizeInProcess } from "./resize-in-process.ts";
import { readAll } from "./stream.ts";

/** A stored picture. Its `_id` is the id of the person or room that it shows. */
export interface PictureDoc {
  _id: string;
  /** The picture in WebP format. */
  picture: Binary;
  /** The picture's SHA-256 digest, which is used as its ETag and in its link. */
  tag: string;
}

/**
 * Reads an uploaded picture, crops it to `box` and converts it to WebP.
 * @throws MalformedUploadError if the request has no file
 * @throws PictureUnreadableError if the file is not a readable picture
 */
export async function readPicture(
  upload: Readable | null,
  box: Box,
): Promise<Omit<PictureDoc, "_id">> {
  if (!upload) throw new MalformedUploadError();
  const picture = await resizeInProcess(await readAll(upload), box, "webp", "cover");
  return { picture: new Binary(picture), tag: hash("sha256", picture) };
}

/**
 * Creates the signed token for a picture's link. The token includes a part of the picture's digest, so a new picture
 * gets a new link, and browsers don't show the previous picture from their cache.
 */
export const createPictureToken = (
  secret: string,
  { _id, tag }: Pick<PictureDoc, "_id" | "tag">,
  now: Date,
): string => createFileToken(secret, `${_id}_${tag.slice(0, 8)}`, false, now);

interface DownloadContext {
  params: { token: string };
  store: { db: Db };
  now: Date;
  sendFile: (info: FileInfo) => void;
}

/**
 * Returns the picture that a signed link refers to, as a stream.
 * @throws FileLinkError if the link is invalid or has expired, or the picture doesn't exist
 */
export async function servePicture(
  { params, store, now, sendFile }: DownloadContext,
  pictures: Collection<PictureDoc>,
  name: string,
): Promise<Readable> {
  const { id } = readFileToken(await loadFileSecret(store.db), params.token, now);
  const [_id = ""] = id.split("_");
  const doc = await pictures.findOne({ _id });
  if (!doc) throw new FileLinkError();
  const picture = Buffer.from(doc.picture.buffer);
  const etag = doc.tag;
  sendFile({ name, type: "image/webp", bytes: picture.length, etag, shared: true });
  return Readable.from([picture]);
}
