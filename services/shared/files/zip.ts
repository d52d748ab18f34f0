/** Reads a ZIP archive from memory, with limits on the number of files and on their unpacked size. */
import { crc32 } from "node:zlib";
import { lazy, requirePackage } from "../flow/lazy.ts";

const loadYauzl = lazy(() => requirePackage<typeof import("yauzl")>("yauzl"));

export interface ZipLimits {
  maxFiles: number;
  /** The maximum total size of the files that are read, in bytes after unpacking. */
  maxBytes: number;
  createTooManyFilesError(): Error;
  createTooLargeError(): Error;
}

export interface ZippedFile {
  /** The file's path within the archive. The path of a folder ends with a slash. */
  name: string;
  isEncrypted: boolean;
  /**
   * Unpacks the file in chunks.
   * @throws the error from `createTooLargeError` if `maxBytes` is exceeded, or a plain Error if the file is damaged
   */
  read(): AsyncGenerator<Buffer>;
}

/**
 * Lists the files of a ZIP archive without unpacking them.
 * @throws the error from `createTooManyFilesError` if `maxFiles` is exceeded, or a plain Error if the archive is
 * damaged
 */
export async function openZip(bytes: Buffer, limits: ZipLimits): Promise<ZippedFile[]> {
  const zip = await loadYauzl().fromBufferPromise(bytes);
  if (zip.entryCount > limits.maxFiles) throw limits.createTooManyFilesError();
  let unpackedBytes = 0;
  return (await Array.fromAsync(zip.eachEntry())).map((entry) => ({
    name: entry.fileName,
    isEncrypted: entry.isEncrypted(),
    async *read() {
      // The declared size can be trusted for the limit, because yauzl aborts a file that unpacks to more than that
      // size.
      unpackedBytes += entry.uncompressedSize;
      if (unpackedBytes > limits.maxBytes) throw limits.createTooLargeError();
      let checksum = 0;
      for await (const chunk of await zip.openReadStreamPromise(entry)) {
        checksum = crc32(chunk, checksum);
        yield chunk;
      }
      if (checksum !== entry.crc32) throw new Error("its checksum is wrong");
    },
  }));
}
