/** Removes everything from pictures and videos that is not needed to show them, such as the place and the time. */
import { inWorker } from "#shared/workers/pool";
import { PictureUnreadableError } from "../errors.ts";
import { convertPicture, readMetadata } from "../pictures.ts";
import type { stripFile } from "./strip.ts";

const stripInWorker = inWorker<typeof stripFile>(
  new URL("./strip.ts", import.meta.url),
  "stripFile",
);

export const isPictureOrVideo = (type: string): boolean => /^(image|video)\//.test(type);

/**
 * Removes the metadata without touching the coded picture and sound.
 * @throws PictureUnreadableError or VideoUnreadableError if the file is so damaged that its parts can't be told apart
 */
export async function stripMetadata(content: Buffer, type: string): Promise<Buffer> {
  if (type.startsWith("video/")) return stripInWorker(content, type);
  const { orientation } = (await readMetadata(content)) ?? {};
  const picture = await stripInWorker(content, type, orientation);
  if (!(await readMetadata(picture))) throw new PictureUnreadableError();
  return picture;
}

/**
 * Removes the metadata of an uploaded file. A photo whose Exif block rotates it is encoded again, because some programs
 * ignore that rotation. A PDF is returned unchanged.
 * @throws PictureUnreadableError or VideoUnreadableError
 */
export async function removeMetadata(content: Buffer, type: string): Promise<Buffer> {
  if (!isPictureOrVideo(type)) return content;
  return (await rotateUpright(content, type)) ?? stripMetadata(content, type);
}

/** Returns undefined if the picture is upright, is an animation, is truncated or has too many pixels. */
async function rotateUpright(content: Buffer, type: string): Promise<Buffer | undefined> {
  if (!["image/jpeg", "image/png", "image/webp"].includes(type)) return undefined;
  const { orientation = 1, pages = 1 } = (await readMetadata(content)) ?? {};
  if (orientation === 1 || pages > 1) return undefined;
  return convertPicture(content, (picture) =>
    // At quality 92, re-encoding a JPEG causes no visible loss.
    (type === "image/jpeg" ? picture.jpeg({ quality: 92 }) : picture).keepIccProfile(),
  );
}
