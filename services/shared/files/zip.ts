/** Reads a ZIP archive from memory, within limits. */
import { crc32 } from "node:zlib";
import { lazy, requirePackage } from "../flow/lazy.ts";

const yauzl = lazy(() => requirePackage<typeof import("yauzl")>("yauzl"));

export interface ZipLimits {
  maxFiles: number;
  /** Of all files that are read, after unpacking. */
  maxBytes: number;
  tooMany(): Error;
  tooLarge(): Error;
}

export interface ZippedFile {
  /** With its folders. That of a folder ends with a slash. */
  name: string;
  isEncrypted: boolean;
  /** @throws the error of `tooLarge`, or a plain Error if the file is damaged */
  read(): AsyncGenerator<Buffer>;
}

/** Unpacks nothing yet. @throws the error of `tooMany`, or a plain Error if the archive is damaged */
export async function openZip(bytes: Buffer, limits: ZipLimits): Promise<ZippedFile[]> {
  const zip = await yauzl().fromBufferPromise(bytes);
  if (zip.entryCount > limits.maxFiles) throw limits.tooMany();
  let unpacked = 0;
  return (await Array.fromAsync(zip.eachEntry())).map((entry) => ({
    name: entry.fileName,
    isEncrypted: entry.isEncrypted(),
    async *read() {
      // yauzl ends a file that unpacks to more than its declared size, so the declared sizes can be trusted.
      unpacked += entry.uncompressedSize;
      if (unpacked > limits.maxBytes) throw limits.tooLarge();
      let checksum = 0;
      for await (const piece of await zip.openReadStreamPromise(entry)) {
        checksum = crc32(piece, checksum);
        yield piece;
      }
      if (checksum !== entry.crc32) throw new Error("its checksum is wrong");
    },
  }));
}
