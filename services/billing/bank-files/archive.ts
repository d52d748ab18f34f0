/** The files of a bank's ZIP archive. */
import { buffer } from "node:stream/consumers";
import { AppError } from "#backbone/basics";
import { openZip, type ZippedFile } from "#shared/files/zip";
import { failIn, StatementTooLargeError } from "./errors.ts";

/** A year of daily files for five accounts. */
export const MAX_ARCHIVE_FILES = 2_000;
export const MAX_UNPACKED_MB = 40;

/** A CSV file may begin with the letters too. */
export const isArchive = (bytes: Buffer): boolean =>
  bytes.toString("latin1", 0, 2) === "PK" && (bytes[2] ?? 0) < 8;

/** Folders, and what macOS adds to an archive. */
const NO_FILE = /\/$|^__MACOSX\/|\.DS_Store$/;

/** @param file undefined: the archive as a whole */
const damaged =
  (file?: string) =>
  (error: Error): never => {
    if (error instanceof AppError) throw error;
    const what = file === undefined ? "ZIP archive" : "file";
    return failIn(file, 1, `The ${what} is damaged: ${error.message}.`);
  };

const open = (archive: Buffer): Promise<ZippedFile[]> =>
  openZip(archive, {
    maxFiles: MAX_ARCHIVE_FILES,
    maxBytes: MAX_UNPACKED_MB * 1024 * 1024,
    tooMany: () => new StatementTooLargeError(`${MAX_ARCHIVE_FILES} files in it`),
    tooLarge: () =>
      new StatementTooLargeError(`${MAX_UNPACKED_MB} MB when it is unpacked`),
  }).catch(damaged());

export const isWorkbook = async (archive: Buffer): Promise<boolean> =>
  (await open(archive)).some(({ name }) => name.toLowerCase().startsWith("xl/"));

/** Sorted by name, which is how banks number their files. @throws StatementInvalidError, StatementTooLargeError */
export async function filesIn(
  archive: Buffer,
): Promise<{ name: string; bytes: Buffer }[]> {
  const files = [];
  for (const { name, isEncrypted, read } of await open(archive)) {
    if (NO_FILE.test(name)) continue;
    if (isEncrypted)
      failIn(name, 1, "The file has a password. Unpack it, and send it without.");
    files.push({ name, bytes: await buffer(read()).catch(damaged(name)) });
  }
  return files.sort((a, b) => a.name.localeCompare(b.name, "en", { numeric: true }));
}
