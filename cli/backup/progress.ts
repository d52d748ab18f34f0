/** Prints the progress every few seconds. */
import { say } from "../terminal/say.ts";

const EVERY_MS = 5_000;
const MB = 1_000_000;

export const megabytes = (bytes: number): string =>
  bytes < MB ? `${Math.ceil(bytes / 1_000)} kB` : `${Math.round(bytes / MB)} MB`;

export class Progress {
  readonly #doing: string;
  readonly #all: number;
  #done = 0;
  #toldAt = performance.now();

  /** @param doing `backup`, `restore` @param all approximate number of bytes */
  constructor(doing: string, all: number) {
    this.#doing = doing;
    this.#all = all;
  }

  add(bytes: number, what: string): void {
    this.#done += bytes;
    const now = performance.now();
    if (now - this.#toldAt < EVERY_MS) return;
    this.#toldAt = now;
    const share = Math.min(99, Math.floor((100 * this.#done) / Math.max(this.#all, 1)));
    say(`${this.#doing}: ${share} %, ${megabytes(this.#done)}, at ${what}`);
  }
}
