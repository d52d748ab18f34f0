/** Resizes pictures with sharp (libvips). */
import type { Metadata, Sharp } from "sharp";
import { lazy, requirePackage } from "#shared/flow/lazy";
import { createBoundedQueue } from "#shared/workers/queue";
import { PictureUnreadableError } from "./errors.ts";

const loadSharp = lazy(() => {
  const sharp = requirePackage<typeof import("sharp").default>("sharp");
  // sharp is limited to one thread and no cache, to leave CPU and memory for the service.
  sharp.concurrency(1);
  sharp.cache(false);
  return sharp;
});

export interface Box {
  width: number;
  height: number;
}

/**
 * The maximum number of pixels in a picture. A larger picture is a decompression bomb, or at least unsuitable for
 * screens.
 */
export const MAX_PIXELS = 100_000_000;
export const MAX_CONVERSION_SECONDS = 30;
/** Pictures with more pixels than this are converted one at a time, because each pixel may need 4 bytes of memory. */
export const LARGE_PICTURE_PIXELS = 25_000_000;

// These queues limit how many conversions run at once: two normal pictures and one large picture. The worker pool is
// not needed, because libvips (sharp's image library) has its own threads and time limit.
const [normalQueue, largePictureQueue] = [createBoundedQueue(2), createBoundedQueue(1)];

/**
 * Applies a conversion to a picture, within the limits on pixels, time and concurrency.
 * @returns undefined if the picture is damaged or exceeds a limit
 * @throws UnavailableError if too many conversions are waiting
 */
export async function convertPicture(
  content: Buffer,
  convert: (picture: Sharp) => Sharp,
): Promise<Buffer | undefined> {
  const metadata = await readMetadata(content);
  if (!metadata || metadata.width * metadata.height > MAX_PIXELS) return undefined;
  const queue =
    metadata.width * metadata.height > LARGE_PICTURE_PIXELS
      ? largePictureQueue
      : normalQueue;
  const picture = loadSharp()(content, { limitInputPixels: MAX_PIXELS, failOn: "error" })
    // Rotates the pixels according to the camera's orientation tag, because the output won't have that tag.
    .autoOrient()
    .timeout({ seconds: MAX_CONVERSION_SECONDS });
  return queue(() =>
    convert(picture)
      .toBuffer()
      .catch(() => undefined),
  );
}

/**
 * Scales a picture down to fit a box. A smaller picture is not enlarged.
 * @param fit `inside` keeps the whole picture, and `cover` fills the box and crops the rest
 * @throws PictureUnreadableError
 */
export async function resizePicture(
  content: Buffer,
  { quality, ...box }: Box & { quality?: number },
  format: "png" | "webp",
  fit: "inside" | "cover" = "inside",
): Promise<Buffer> {
  const resizedPicture = await convertPicture(content, (picture) =>
    picture
      .resize({ ...box, fit, withoutEnlargement: true })
      .toFormat(format, quality ? { quality } : {}),
  );
  if (!resizedPicture) throw new PictureUnreadableError(MAX_PIXELS);
  return resizedPicture;
}

/** The size to which a logo is scaled, in pixels. It is twice the displayed size, for high-resolution screens. */
export const LOGO_BOX: Box = { width: 600, height: 96 };

/**
 * Converts a logo to a PNG with a white background, so that dark letters stay readable in dark mode.
 * @throws PictureUnreadableError
 */
export async function convertLogo(content: Buffer): Promise<Buffer> {
  const logo = await convertPicture(content, (picture) =>
    picture
      .resize({ ...LOGO_BOX, fit: "inside" })
      .flatten({ background: "white" })
      .png(),
  );
  if (!logo) throw new PictureUnreadableError(MAX_PIXELS);
  return logo;
}

/**
 * Returns a picture's metadata, or undefined if its header is damaged. It reads only the header, so even a huge picture
 * is not decompressed.
 */
export const readMetadata = (content: Buffer): Promise<Metadata | undefined> =>
  Promise.try(() =>
    loadSharp()(content, { limitInputPixels: false, failOn: "none" }).metadata(),
  ).catch(() => undefined);
