/** The one picture of a person or a room. It is small enough for a document, so it changes in its owner's transaction. */
import { hash } from "node:crypto";
import { Readable } from "node:stream";
import { Binary, type Collection, type Db } from "mongodb";
import { MalformedUploadError } from "#backbone/basics";
import type { FileInfo } from "#shared/domain/implement";
import { FileLinkError } from "./errors.ts";
import { fileSecret, fileToken, readFileToken } from "./links.ts";
import { type Box, smallPicture } from "./pictures.ts";
import { readAll } from "./stream.ts";

/** The `_id` is that of its owner. */
export interface PictureDoc {
  _id: string;
  /** WebP. */
  picture: Binary;
  /** Changes with the picture. */
  tag: string;
}

/** Crops the upload to the box. @throws MalformedUploadError, PictureUnreadableError */
export async function readPicture(
  upload: Readable | null,
  box: Box,
): Promise<Omit<PictureDoc, "_id">> {
  if (!upload) throw new MalformedUploadError();
  const picture = await smallPicture(await readAll(upload), box, "webp", "cover");
  return { picture: new Binary(picture), tag: hash("sha256", picture) };
}

/** A new picture has a new link, so that no browser shows the earlier one from its cache. */
export const pictureToken = (
  secret: string,
  { _id, tag }: Pick<PictureDoc, "_id" | "tag">,
  now: Date,
): string => fileToken(secret, `${_id}_${tag.slice(0, 8)}`, false, now);

interface Opening {
  params: { token: string };
  store: { db: Db };
  now: Date;
  sendFile: (info: FileInfo) => void;
}

/** @throws FileLinkError */
export async function servePicture(
  { params, store, now, sendFile }: Opening,
  pictures: Collection<PictureDoc>,
  name: string,
): Promise<Readable> {
  const { id } = readFileToken(await fileSecret(store.db), params.token, now);
  const [_id = ""] = id.split("_");
  const found = await pictures.findOne({ _id });
  if (!found) throw new FileLinkError();
  const picture = Buffer.from(found.picture.buffer);
  const etag = found.tag;
  sendFile({ name, type: "image/webp", bytes: picture.length, etag, shared: true });
  return Readable.from([picture]);
}
