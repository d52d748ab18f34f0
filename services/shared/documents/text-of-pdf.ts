/**
 * Extracts the text of a PDF. An uploaded file may be designed to use up time and memory, so a separate thread reads it
 * and is terminated at a limit. The text read until then is used.
 */
import { Worker } from "node:worker_threads";
import { characterStart } from "#backbone/basics";
import { joinParagraphs, type Line } from "./paragraphs.ts";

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

/** Returns one paragraph a line, or "" if there is no text (a scan), or the file can't be read. */
export async function textOfPdf(
  content: Uint8Array,
  { maxLength, maxMs = MAX_TEXT_MS, maxBytes = 256 * 1024 * 1024 }: TextLimits,
): Promise<string> {
  const worker = new Worker(new URL("./text-worker.ts", import.meta.url), {
    // A copy, because the thread takes ownership of the memory.
    workerData: { content: new Uint8Array(content), maxLength: maxLength * 2 },
    resourceLimits: { maxOldGenerationSizeMb: MAX_HEAP_MB },
    // Discards the PDF library's warnings about damaged files.
    stdout: true,
    stderr: true,
  });
  const pages: Line[][] = [];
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
    worker.on("message", (page: Line[]) => pages.push(page));
    // The file is damaged, has a password, or needs too much memory.
    worker.on("error", () => {});
    worker.on("exit", () => resolve());
  });
  clearTimeout(timer);
  clearInterval(watch);
  const text = readable(joinParagraphs(pages));
  return text.slice(0, findCut(text, maxLength)).trimEnd();
}

/** Where to end a text after at most `maxLength`: with a paragraph, or else a sentence, if one ends in the last third. */
export function findCut(text: string, maxLength: number): number {
  if (text.length <= maxLength) return text.length;
  const ends = [
    text.lastIndexOf("\n", maxLength),
    text.lastIndexOf(". ", maxLength - 1) + 1,
  ];
  return ends.find((end) => end > (maxLength * 2) / 3) ?? characterStart(text, maxLength);
}

/** Removes control characters and needless spaces. */
export const readable = (text: string): string =>
  text
    .replaceAll("\u00ad", "")
    .replace(/[^\P{C}\n]/gu, " ")
    .replace(/[^\S\n]+/g, " ")
    .replace(/ ?\n[ \n]*/g, "\n")
    .trim();
