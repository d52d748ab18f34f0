/** Reads certificates and keys again when their files change. New connections use the new content. */
import { readFileSync, watchFile } from "node:fs";

const LOOK_MS = 10_000;

/**
 * Node accepts a list instead of a certificate and reads it for each connection. So the list object stays the same, and
 * its content is replaced.
 */
const files = new Map<string, Buffer[]>();

/** @throws Error with the file system's code if the first read fails */
export function currentFile(path: string): Buffer[] {
  const known = files.get(path);
  if (known) return known;
  const content = [readFileSync(path)];
  files.set(path, content);
  watchFile(path, { interval: LOOK_MS, persistent: false }, readAll);
  return content;
}

/** A certificate belongs to its key, so a change of one file reloads all. */
function readAll(): void {
  for (const [path, content] of files) {
    try {
      content[0] = readFileSync(path);
    } catch {
      // The file is being replaced, which triggers another change.
    }
  }
}
