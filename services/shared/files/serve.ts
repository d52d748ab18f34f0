/** Sends a stored file, or the byte range of it that the client has requested (RFC 9110, section 14). */
import { Readable } from "node:stream";
import type { Db } from "mongodb";
import { parse } from "range-parser";
import type { FileInfo, FilePart } from "#shared/domain/implement";
import { RangeUnsatisfiableError } from "./errors.ts";
import { type FileMetadata, openFile, toThumbnailId } from "./file.ts";
import type { ThumbnailOption } from "./links.ts";
import { resizePicture } from "./pictures.ts";
import { readAll } from "./stream.ts";

interface Context {
  readonly store: { readonly db: Db };
  /** The request's `Range` header. */
  readonly range: string | undefined;
  readonly sendFile: (info: FileInfo) => void;
}

export interface ServeOptions {
  /** Selects a thumbnail to send instead of the file itself. */
  thumbnail?: ThumbnailOption;
  /** Set it if the link itself grants access to the file. Pages of other origins may then embed the file. */
  shared?: boolean;
}

/**
 * The size and quality of the `tiny` picture that is shown in list rows. The picture has twice the displayed size, so
 * its low quality is not noticeable.
 */
const TINY_BOX = { width: 112, height: 112, quality: 55 };

/**
 * Returns a stored file as a stream, to be used as the result of an action whose route has `download`.
 * @throws RangeUnsatisfiableError if the requested range lies outside the file
 */
export async function serveFile(
  { store, range, sendFile }: Context,
  id: string,
  file: FileMetadata,
  { thumbnail: thumbnailOption = false, shared = false }: ServeOptions = {},
): Promise<never> {
  const bytes = thumbnailOption ? (file.smallBytes ?? 0) : file.bytes;
  if (thumbnailOption === "tiny") {
    // The tiny picture is not stored, but is cropped from the thumbnail for each request. This takes only milliseconds.
    const thumbnail = await readAll(
      openFile(store.db, toThumbnailId(id), { start: 0, end: bytes }),
    );
    const tinyPicture = await resizePicture(thumbnail, TINY_BOX, "webp", "cover");
    const name = `${file.name}.webp`;
    sendFile({
      name,
      type: "image/webp",
      bytes: tinyPicture.length,
      etag: `${file.sha256}-tiny`,
      shared,
    });
    return Readable.from([tinyPicture]) as never;
  }
  const part = parseRange(range, bytes);
  const nameAndType = thumbnailOption
    ? { name: `${file.name}.webp`, type: "image/webp" }
    : { name: file.name, type: file.type };
  const etag = thumbnailOption ? `${file.sha256}-small` : file.sha256;
  sendFile({
    ...nameAndType,
    bytes,
    etag,
    ...(part && { part }),
    ...(shared && { shared }),
  });
  const stream = openFile(
    store.db,
    thumbnailOption ? toThumbnailId(id) : id,
    part ?? { start: 0, end: bytes },
  );
  return stream as never;
}

/** The code with which range-parser reports a well-formed range outside the file. */
const UNSATISFIABLE = 2;

/**
 * Parses a `Range` header with a single byte range. Returns undefined if the header is absent or malformed or has several
 * ranges, so that the whole file is sent.
 * @throws RangeUnsatisfiableError if the range contains no byte of the file
 */
export function parseRange(
  range: string | undefined,
  bytes: number,
): FilePart | undefined {
  if (!range?.startsWith("bytes=")) return undefined;
  const { code, ranges } = parse(bytes, range);
  const [part, secondPart] = ranges;
  if (!part && code === UNSATISFIABLE) throw new RangeUnsatisfiableError(bytes);
  return part && !secondPart ? { start: part.start, end: part.end + 1 } : undefined;
}
