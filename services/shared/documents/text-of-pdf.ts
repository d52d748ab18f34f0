/**
 * Extracts the text of a PDF. An uploaded file may be designed to use up time and memory, so a separate thread reads it
 * and is terminated at a limit. The text read until then is used.
 */
import { Worker } from "node:worker_threads";
import { excerpt } from "#backbone/basics";

export interface TextLimits {
  /** UTF-16 units. */
  maxLength: number;
  maxMs?: number;
  /** Memory outside the heap, where decompressed pages are stored. */
  maxBytes?: number;
}

export const MAX_TEXT_MS = 20_000;
const MAX_HEAP_MB = 192;
const LOOK_EVERY_MS = 50;

/** Returns "" if there is no text (a scan), or the file can't be read. */
export async function textOfPdf(
  content: Uint8Array,
  { maxLength, maxMs = MAX_TEXT_MS, maxBytes = 256 * 1024 * 1024 }: TextLimits,
): Promise<string> {
  const worker = new Worker(new URL("./text-worker.ts", import.meta.url), {
    // A copy, because the thread takes ownership of the memory.
    workerData: { content: new Uint8Array(content) },
    resourceLimits: { maxOldGenerationSizeMb: MAX_HEAP_MB },
    // Discards the PDF library's warnings about damaged files.
    stdout: true,
    stderr: true,
  });
  let text = "";
  const end = (): void => void worker.terminate();
  const timer = setTimeout(end, maxMs);
  const watch = setInterval(() => {
    // Fails if the thread has ended in the meantime.
    worker.getHeapStatistics().then(
      ({ external_memory: bytes }) => bytes > maxBytes && end(),
      () => {},
    );
  }, LOOK_EVERY_MS);
  await new Promise<void>((resolve) => {
    worker.on("message", (page: string) => {
      text += `${page.slice(0, maxLength * 2)}\n`;
      if (text.length > maxLength * 2) end();
    });
    // The file is damaged, has a password, or needs too much memory.
    worker.on("error", () => {});
    worker.on("exit", () => resolve());
  });
  clearTimeout(timer);
  clearInterval(watch);
  return excerpt(readable(text), maxLength, "");
}

/** Joins words that were hyphenated at the end of a line, and removes control characters. */
export const readable = (text: string): string =>
  text
    .replace(/(\p{L})[-\u00ad]\n(?=\p{Ll})/gu, "$1")
    .replace(/[^\P{C}\n]|\u00ad/gu, " ")
    .replace(/[^\S\n]+/g, " ")
    .replace(/ ?\n[ \n]*/g, "\n")
    .trim();
