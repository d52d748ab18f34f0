/** Compares the files of a backup with its manifest before anything is restored. */
import { createHash } from "node:crypto";
import { createReadStream, statSync } from "node:fs";
import { join } from "node:path";
import { StartError } from "../terminal/say.ts";
import type { StoredFile } from "./manifest.ts";

/**
 * Checks the size and the SHA-256 of each file of a backup.
 * @throws StartError that lists all missing or damaged files
 */
export async function verifyFiles(
  folder: string,
  files: readonly StoredFile[],
): Promise<void> {
  const faults: string[] = [];
  for (const file of files) {
    const fault = await findFileDamage(folder, file);
    if (fault) faults.push(`${file.path} ${fault}`);
  }
  if (faults.length > 0)
    throw new StartError(
      `${folder} is damaged, nothing was restored: ${faults.join(", ")}`,
      "use another backup (--at), or restore only undamaged services (--service)",
    );
}

async function findFileDamage(
  folder: string,
  { path, storedBytes, sha256 }: StoredFile,
): Promise<string | undefined> {
  const size = statSync(join(folder, path), { throwIfNoEntry: false })?.size;
  if (size === undefined) return "is missing";
  if (size !== storedBytes) return `has ${size} bytes instead of ${storedBytes}`;
  const hash = createHash("sha256");
  for await (const part of createReadStream(join(folder, path))) hash.update(part);
  return hash.digest("hex") === sha256 ? undefined : "has a different SHA-256";
}
