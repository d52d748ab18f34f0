/** Resizes pictures, and removes the metadata that cameras store, such as time and place (sharp, libvips). */
import type { Metadata, Sharp } from "sharp";
import { lazy, requirePackage } from "#shared/flow/lazy";
import { inWorker } from "#shared/workers/pool";
import { boundedQueue } from "#shared/workers/queue";
import { PictureUnreadableError } from "./errors.ts";
import type { withoutPlaces } from "./films.ts";

const loadSharp = lazy(() => {
  const sharp = requirePackage<typeof import("sharp").default>("sharp");
  // One thread and no cache leave CPU and memory for the service.
  sharp.concurrency(1);
  sharp.cache(false);
  return sharp;
});

export interface Box {
  width: number;
  height: number;
}

/** Larger pictures are decompression bombs or unsuitable for screens. */
export const MAX_PIXELS = 100_000_000;
export const MAX_SECONDS = 30;
/** A picture may need 4 bytes for each pixel, so those with more are converted one at a time. */
export const LARGE_PIXELS = 25_000_000;

// libvips has threads of its own and a time limit, so pictures need only a queue, not the worker pool.
const [usual, large] = [boundedQueue(2), boundedQueue(1)];

/** @returns undefined if the picture is damaged, or passes a limit @throws UnavailableError if too many wait */
async function converted(
  content: Buffer,
  convert: (picture: Sharp) => Sharp,
): Promise<Buffer | undefined> {
  const head = await metadataOf(content).catch(() => undefined);
  if (!head || head.width * head.height > MAX_PIXELS) return undefined;
  const queue = head.width * head.height > LARGE_PIXELS ? large : usual;
  const picture = loadSharp()(content, { limitInputPixels: MAX_PIXELS, failOn: "error" })
    // Applies the camera's orientation, because the metadata are removed.
    .autoOrient()
    .timeout({ seconds: MAX_SECONDS });
  return queue(() =>
    convert(picture)
      .toBuffer()
      .catch(() => undefined),
  );
}

/**
 * Reduces a picture to a maximum size; smaller ones are not enlarged. @param fit `cover` fills the box and crops the
 * rest @throws PictureUnreadableError
 */
export async function smallPicture(
  content: Buffer,
  { quality, ...box }: Box & { quality?: number },
  format: "png" | "webp",
  fit: "inside" | "cover" = "inside",
): Promise<Buffer> {
  const small = await converted(content, (picture) =>
    picture
      .resize({ ...box, fit, withoutEnlargement: true })
      .toFormat(format, quality ? { quality } : {}),
  );
  if (!small) throw new PictureUnreadableError(MAX_PIXELS);
  return small;
}

/** Twice the size at which a logo is shown. */
export const LOGO_BOX: Box = { width: 600, height: 96 };

/** A PNG on white, so that dark letters can be read in dark mode. @throws PictureUnreadableError */
export async function convertLogo(content: Buffer): Promise<Buffer> {
  const logo = await converted(content, (picture) =>
    picture
      .resize({ ...LOGO_BOX, fit: "inside" })
      .flatten({ background: "white" })
      .png(),
  );
  if (!logo) throw new PictureUnreadableError(MAX_PIXELS);
  return logo;
}

/** Formats of phones. They can't be re-encoded, because the HEIC encoder is not freely licensed. */
const HEIF = ["image/heic", "image/heif", "image/avif"];
const EXIF_HEAD = Buffer.from("Exif\0\0");

/** An empty Exif block: a header and a directory without entries. */
const NO_EXIF = Buffer.from("4d4d002a00000008000000000000", "hex");
/** An Exif block that contains only the orientation. */
const HELD = Buffer.from("4d4d002a00000008000101120003000000010000000000000000", "hex");
const HELD_AT = 18;
function held(orientation: number): Buffer {
  const block = Buffer.from(HELD);
  block.writeUInt16BE(orientation, HELD_AT);
  return block;
}

/** Reads the header only, so even huge pictures are not decompressed. */
const metadataOf = async (content: Buffer): Promise<Metadata> =>
  loadSharp()(content, { limitInputPixels: false }).metadata();

/**
 * Overwrites the metadata in place, so that the picture data do not move.
 * @param left replaces the Exif block @throws PictureUnreadableError if the metadata can't be located
 */
function overwritten(
  content: Buffer,
  { exif, xmp, iptc }: Metadata,
  left: Buffer = NO_EXIF,
): Buffer {
  const clean = Buffer.from(content);
  for (const notes of [exif, xmp, iptc].filter((one) => one !== undefined)) {
    const isExif = notes === exif;
    const said =
      isExif && notes.indexOf(EXIF_HEAD) === 0 ? notes.subarray(EXIF_HEAD.length) : notes;
    const at = clean.indexOf(said);
    if (at < 0) throw new PictureUnreadableError();
    clean.fill(notes === xmp ? " " : 0, at, at + said.length);
    if (isExif) left.copy(clean, at, 0, said.length);
  }
  return clean;
}

const cleanFilm = inWorker<typeof withoutPlaces>(
  new URL("./films.ts", import.meta.url),
  "withoutPlaces",
);

/**
 * Returns the picture without metadata. Pictures without any, and other files, are returned unchanged.
 * @throws PictureUnreadableError if the metadata can't be removed
 */
export async function withoutTraces(content: Buffer, type: string): Promise<Buffer> {
  if (type.startsWith("video/")) return cleanFilm(content);
  const isHeif = HEIF.includes(type);
  if (!isHeif && !["image/jpeg", "image/png", "image/webp"].includes(type))
    return content;
  const notes = await metadataOf(content).catch(() => undefined);
  if (isHeif && !notes) throw new PictureUnreadableError();
  if (!notes?.exif && !notes?.xmp && !notes?.iptc) return content;
  // The orientation is stored elsewhere.
  if (isHeif) return overwritten(content, notes);
  const identity = () => overwritten(content, notes, held(notes.orientation ?? 1));
  // Re-encoding would keep only the first picture of an animation.
  if ((notes.pages ?? 1) > 1) return identity();
  const clean = await converted(content, (picture) =>
    // Re-encoding with this quality has no visible effect.
    (type === "image/jpeg" ? picture.jpeg({ quality: 92 }) : picture).keepIccProfile(),
  );
  // The file may be incomplete, or have more pixels than we decompress.
  return clean ?? identity();
}
