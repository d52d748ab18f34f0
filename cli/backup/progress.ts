/** Prints the progress of a backup or restore every five seconds. */
import { say } from "../terminal/say.ts";

const PRINT_INTERVAL_MS = 5_000;
const MB = 1_000_000;

export const formatBytes = (bytes: number): string =>
  bytes < MB ? `${Math.ceil(bytes / 1_000)} kB` : `${Math.round(bytes / MB)} MB`;

export class Progress {
  readonly #label: string;
  readonly #totalBytes: number;
  #doneBytes = 0;
  #printedAt = performance.now();

  /**
   * Starts counting the bytes of a backup or restore.
   * @param label the word that begins each printed line: `backup` or `restore`
   * @param totalBytes the approximate size of all data
   */
  constructor(label: string, totalBytes: number) {
    this.#label = label;
    this.#totalBytes = totalBytes;
  }

  add(bytes: number, collectionName: string): void {
    this.#doneBytes += bytes;
    const now = performance.now();
    if (now - this.#printedAt < PRINT_INTERVAL_MS) return;
    this.#printedAt = now;
    const percent = Math.min(
      99,
      Math.floor((100 * this.#doneBytes) / Math.max(this.#totalBytes, 1)),
    );
    say(
      `${this.#label}: ${percent} %, ${formatBytes(this.#doneBytes)}, at ${collectionName}`,
    );
  }
}
