/** Unpacks the files of a ZIP archive that a bank has provided. */
import { buffer } from "node:stream/consumers";
import { AppError } from "#backbone/basics";
import { openZip, type ZippedFile } from "#shared/files/zip";
import { StatementTooLargeError, throwInvalidFile } from "./errors.ts";

/** The maximum number of files in an archive. It is enough for a year of daily files for five accounts. */
export const MAX_ARCHIVE_FILES = 2_000;
export const MAX_UNPACKED_MB = 40;

/**
 * Returns true if the file is a ZIP archive. The third byte is checked too, because a CSV file may also begin with the
 * letters "PK".
 */
export const isArchive = (bytes: Buffer): boolean =>
  bytes.toString("latin1", 0, 2) === "PK" && (bytes[2] ?? 0) < 8;

/** Matches the archive entries that are skipped: folders, and the metadata that macOS adds to an archive. */
const IGNORED_PATH = /\/$|^__MACOSX\/|\.DS_Store$/;

/**
 * Returns a `catch` handler that reports an unzip error as an invalid statement. An AppError is rethrown unchanged.
 * @param file the name of the damaged file, or undefined if the archive itself is damaged
 */
const rethrowAsDamaged =
  (file?: string) =>
  (error: Error): never => {
    if (error instanceof AppError) throw error;
    const subject = file === undefined ? "ZIP archive" : "file";
    return throwInvalidFile(file, 1, `The ${subject} is damaged: ${error.message}.`);
  };

const openArchive = (archive: Buffer): Promise<ZippedFile[]> =>
  openZip(archive, {
    maxFiles: MAX_ARCHIVE_FILES,
    maxBytes: MAX_UNPACKED_MB * 1024 * 1024,
    createTooManyFilesError: () =>
      new StatementTooLargeError(`${MAX_ARCHIVE_FILES} files in it`),
    createTooLargeError: () =>
      new StatementTooLargeError(`${MAX_UNPACKED_MB} MB when it is unpacked`),
  }).catch(rethrowAsDamaged());

export const isWorkbook = async (archive: Buffer): Promise<boolean> =>
  (await openArchive(archive)).some(({ name }) => name.toLowerCase().startsWith("xl/"));

/**
 * Returns the archive's files sorted by name, because banks number their files in chronological order.
 * @throws StatementInvalidError, StatementTooLargeError
 */
export async function unpackFiles(
  archive: Buffer,
): Promise<{ name: string; bytes: Buffer }[]> {
  const files = [];
  for (const { name, isEncrypted, read } of await openArchive(archive)) {
    if (IGNORED_PATH.test(name)) continue;
    if (isEncrypted)
      throwInvalidFile(
        name,
        1,
        "The file has a password. Unpack it, and send it without.",
      );
    files.push({ name, bytes: await buffer(read()).catch(rethrowAsDamaged(name)) });
  }
  return files.sort((a, b) => a.name.localeCompare(b.name, "en", { numeric: true }));
}
