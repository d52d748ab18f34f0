/** Resizes pictures with sharp (libvips), and removes the metadata that cameras store, such as the time and location. */
import type { Metadata, Sharp } from "sharp";
import { lazy, requirePackage } from "#shared/flow/lazy";
import { inWorker } from "#shared/workers/pool";
import { createBoundedQueue } from "#shared/workers/queue";
import { PictureUnreadableError } from "./errors.ts";
import type { removeVideoLocation } from "./video-location.ts";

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
async function convertPicture(
  content: Buffer,
  convert: (picture: Sharp) => Sharp,
): Promise<Buffer | undefined> {
  const metadata = await readMetadata(content).catch(() => undefined);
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
 * The HEIF formats, which phones produce. Their metadata is overwritten in place instead of re-encoding the picture,
 * because the HEIC encoder is not freely licensed.
 */
const HEIF_TYPES = ["image/heic", "image/heif", "image/avif"];
const EXIF_PREFIX = Buffer.from("Exif\0\0");

/** An empty Exif block, which consists of a header and a directory without entries. */
const EMPTY_EXIF = Buffer.from("4d4d002a00000008000000000000", "hex");
/** A template for an Exif block whose only entry is the picture's orientation. */
const ORIENTATION_EXIF = Buffer.from(
  "4d4d002a00000008000101120003000000010000000000000000",
  "hex",
);
const ORIENTATION_OFFSET = 18;
function buildOrientationExif(orientation: number): Buffer {
  const block = Buffer.from(ORIENTATION_EXIF);
  block.writeUInt16BE(orientation, ORIENTATION_OFFSET);
  return block;
}

/** Returns a picture's metadata. It reads only the header, so even a huge picture is not decompressed. */
const readMetadata = async (content: Buffer): Promise<Metadata> =>
  loadSharp()(content, { limitInputPixels: false }).metadata();

/**
 * Returns a copy of the picture in which the Exif, XMP and IPTC blocks are blanked out. The blocks keep their size, so
 * the offsets of the image data stay valid.
 * @param replacementExif the bytes that are written at the start of the blanked Exif block
 * @throws PictureUnreadableError if a block can't be located in the file
 */
function overwriteMetadata(
  content: Buffer,
  { exif, xmp, iptc }: Metadata,
  replacementExif: Buffer = EMPTY_EXIF,
): Buffer {
  const cleanedContent = Buffer.from(content);
  for (const block of [exif, xmp, iptc].filter((candidate) => candidate !== undefined)) {
    const isExif = block === exif;
    const blockData =
      isExif && block.indexOf(EXIF_PREFIX) === 0
        ? block.subarray(EXIF_PREFIX.length)
        : block;
    const offset = cleanedContent.indexOf(blockData);
    if (offset < 0) throw new PictureUnreadableError();
    cleanedContent.fill(block === xmp ? " " : 0, offset, offset + blockData.length);
    if (isExif) replacementExif.copy(cleanedContent, offset, 0, blockData.length);
  }
  return cleanedContent;
}

const removeVideoLocationInWorker = inWorker<typeof removeVideoLocation>(
  new URL("./video-location.ts", import.meta.url),
  "removeVideoLocation",
);

/**
 * Returns a picture without its metadata, or a video without its location. GIFs, pictures that have no metadata, and
 * all other files are returned unchanged.
 * @throws PictureUnreadableError if the metadata can't be removed
 */
export async function removeMetadata(content: Buffer, type: string): Promise<Buffer> {
  if (type.startsWith("video/")) return removeVideoLocationInWorker(content);
  const isHeif = HEIF_TYPES.includes(type);
  if (!isHeif && !["image/jpeg", "image/png", "image/webp"].includes(type))
    return content;
  const metadata = await readMetadata(content).catch(() => undefined);
  if (isHeif && !metadata) throw new PictureUnreadableError();
  if (!metadata?.exif && !metadata?.xmp && !metadata?.iptc) return content;
  // HEIF stores the orientation outside the Exif block, so the whole block can be blanked.
  if (isHeif) return overwriteMetadata(content, metadata);
  const overwriteInPlace = () =>
    overwriteMetadata(content, metadata, buildOrientationExif(metadata.orientation ?? 1));
  // An animation is not re-encoded, because that would keep only its first frame.
  if ((metadata.pages ?? 1) > 1) return overwriteInPlace();
  const cleanedContent = await convertPicture(content, (picture) =>
    // At quality 92, re-encoding a JPEG causes no visible loss.
    (type === "image/jpeg" ? picture.jpeg({ quality: 92 }) : picture).keepIccProfile(),
  );
  // Re-encoding fails if the file is truncated or has too many pixels. The metadata is then overwritten in place.
  return cleanedContent ?? overwriteInPlace();
}
