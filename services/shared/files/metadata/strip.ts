/** Strips a picture or video without encoding it again. It runs in a worker thread, because a file can have many parts. */
import { PictureUnreadableError, VideoUnreadableError } from "../errors.ts";
import { stripHeif, stripVideo } from "./strip-boxes.ts";
import { stripGif, stripJpeg, stripPng, stripWebp } from "./strip-pictures.ts";

type Stripper = (content: Buffer, orientation: number) => Iterable<Buffer>;

const STRIPPERS: Readonly<Record<string, Stripper>> = {
  "image/jpeg": stripJpeg,
  "image/png": stripPng,
  "image/webp": stripWebp,
  "image/gif": stripGif,
  "image/heic": (content) => [stripHeif(content)],
  "image/heif": (content) => [stripHeif(content)],
  "image/avif": (content) => [stripHeif(content)],
  "video/mp4": (content) => [stripVideo(content)],
  "video/quicktime": (content) => [stripVideo(content)],
};

/**
 * Returns a copy of the file that has only what is needed to show it.
 * @param orientation the Exif orientation of a picture, from 1 (upright) to 8
 * @throws PictureUnreadableError or VideoUnreadableError if the file's structure is damaged
 */
export function stripFile(content: Buffer, type: string, orientation = 1): Buffer {
  const strip = STRIPPERS[type];
  if (!strip) throw new Error(`Files of the type ${type} can't be stripped.`);
  try {
    return Buffer.concat([...strip(content, orientation)]);
  } catch {
    throw type.startsWith("video/")
      ? new VideoUnreadableError()
      : new PictureUnreadableError();
  }
}
