/** Sends a stored file, or the requested range (RFC 9110, section 14). */
import { Readable } from "node:stream";
import type { Db } from "mongodb";
import type { FileInfo, FilePart } from "#shared/domain/implement";
import { RangeUnsatisfiableError } from "./errors.ts";
import { type FileFacts, openFile, smallId } from "./file.ts";
import type { Small } from "./links.ts";
import { smallPicture } from "./pictures.ts";
import { readAll } from "./stream.ts";

interface Context {
  readonly store: { readonly db: Db };
  /** The client's header. */
  readonly range: string | undefined;
  readonly sendFile: (info: FileInfo) => void;
}

export interface Served {
  /** Send the thumbnail instead. */
  small?: Small;
  /** Access is controlled by the link, so pages of other origins may embed the file. */
  shared?: boolean;
}

/** Twice the size at which a row shows it, so a low quality is not seen. */
const TINY_BOX = { width: 112, height: 112, quality: 55 };

/** @returns the stream for an action with `download` @throws RangeUnsatisfiableError */
export async function serveFile(
  { store, range, sendFile }: Context,
  id: string,
  file: FileFacts,
  { small = false, shared = false }: Served = {},
): Promise<never> {
  const bytes = small ? (file.smallBytes ?? 0) : file.bytes;
  if (small === "tiny") {
    // Cut from the thumbnail when it is asked for, which takes milliseconds and also serves files of earlier releases.
    const thumbnail = await readAll(
      openFile(store.db, smallId(id), { start: 0, end: bytes }),
    );
    const tiny = await smallPicture(thumbnail, TINY_BOX, "webp", "cover");
    const name = `${file.name}.webp`;
    sendFile({
      name,
      type: "image/webp",
      bytes: tiny.length,
      etag: `${file.sha256}-tiny`,
      shared,
    });
    return Readable.from([tiny]) as never;
  }
  const part = partOf(range, bytes);
  const about = small
    ? { name: `${file.name}.webp`, type: "image/webp" }
    : { name: file.name, type: file.type };
  const etag = small ? `${file.sha256}-small` : file.sha256;
  sendFile({ ...about, bytes, etag, ...(part && { part }), ...(shared && { shared }) });
  const stream = openFile(
    store.db,
    small ? smallId(id) : id,
    part ?? { start: 0, end: bytes },
  );
  return stream as never;
}

/** Supports a single range. For several or invalid ones, the whole file is sent. @throws RangeUnsatisfiableError */
export function partOf(range: string | undefined, bytes: number): FilePart | undefined {
  const [, first = "", last = ""] = /^bytes=(\d*)-(\d*)$/.exec(range?.trim() ?? "") ?? [];
  if (first === "" && last === "") return undefined;
  const start = first === "" ? Math.max(0, bytes - Number(last)) : Number(first);
  const end = first === "" || last === "" ? bytes : Math.min(bytes, Number(last) + 1);
  if (first !== "" && last !== "" && Number(last) < Number(first)) return undefined;
  if (start >= bytes || start >= end) throw new RangeUnsatisfiableError(bytes);
  return { start, end };
}
