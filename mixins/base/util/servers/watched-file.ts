/** Reads TLS certificates and keys again when their files change, so that new connections use the new content. */
import { readFileSync, watchFile } from "node:fs";

const POLL_INTERVAL_MS = 10_000;

/**
 * The content of each watched file, in an array with one element. Node's TLS options accept such an array, and read it
 * for each new connection. So replacing the element updates the options of every client that has the array.
 */
const files = new Map<string, Buffer[]>();

/**
 * Returns an array whose only element is the file's content. The element is replaced whenever the file changes.
 * @throws the file system's error if the first read fails
 */
export function readWatchedFile(path: string): Buffer[] {
  const cached = files.get(path);
  if (cached) return cached;
  const content = [readFileSync(path)];
  files.set(path, content);
  watchFile(path, { interval: POLL_INTERVAL_MS, persistent: false }, reloadAll);
  return content;
}

/** Reads all watched files again. A change to one file reloads all, because a certificate and its key must match. */
function reloadAll(): void {
  for (const [path, content] of files) {
    try {
      content[0] = readFileSync(path);
    } catch {
      // Keep the old content. The file is probably being replaced, and that change triggers another reload.
    }
  }
}
