/** Unpacks a ZIP archive in memory, within limits. */
import { buffer } from "node:stream/consumers";
import { crc32 } from "node:zlib";
import { lazy, requirePackage } from "#shared/flow/lazy";
import { failIn, StatementTooLargeError } from "./errors.ts";

const yauzl = lazy(() => requirePackage<typeof import("yauzl")>("yauzl"));

/** A year of daily files for five accounts. */
export const MAX_ARCHIVE_FILES = 2_000;
export const MAX_UNPACKED_MB = 40;

export const isArchive = (bytes: Buffer): boolean =>
  bytes.toString("latin1", 0, 2) === "PK";

/** Folders, and what macOS adds to an archive. */
const NO_FILE = /\/$|^__MACOSX\/|\.DS_Store$/;

const unreadable = (error: unknown): never =>
  failIn(undefined, 1, `The ZIP archive is damaged: ${(error as Error).message}.`);

/** Sorted by name, which is how banks number their files. @throws StatementInvalidError, StatementTooLargeError */
export async function filesIn(
  archive: Buffer,
): Promise<{ name: string; bytes: Buffer }[]> {
  // yauzl ends a file that unpacks to more than its declared size, so the declared sizes can be trusted.
  const zip = await yauzl().fromBufferPromise(archive).catch(unreadable);
  if (zip.entryCount > MAX_ARCHIVE_FILES)
    throw new StatementTooLargeError(`${MAX_ARCHIVE_FILES} files in it`);
  const all = await Array.fromAsync(zip.eachEntry()).catch(unreadable);
  const entries = all.filter(({ fileName }) => !NO_FILE.test(fileName));
  const size = entries.reduce((sum, entry) => sum + entry.uncompressedSize, 0);
  if (size > MAX_UNPACKED_MB * 1024 * 1024)
    throw new StatementTooLargeError(`${MAX_UNPACKED_MB} MB when it is unpacked`);
  const files = [];
  for (const entry of entries) {
    const name = entry.fileName;
    if (entry.isEncrypted())
      failIn(name, 1, "The file has a password. Unpack it, and send it without.");
    const bytes = await zip.openReadStreamPromise(entry).then(buffer).catch(unreadable);
    if (crc32(bytes) !== entry.crc32)
      failIn(name, 1, "The file is damaged: its checksum is wrong.");
    files.push({ name, bytes });
  }
  return files.sort((a, b) => a.name.localeCompare(b.name, "en", { numeric: true }));
}
