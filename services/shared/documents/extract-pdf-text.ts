/**
 * Extracts the text of a PDF. An uploaded file may be designed to exhaust time or memory, so a separate thread reads
 * it, and is terminated when it reaches a limit. The text that was read until then is still used.
 */
import { Worker } from "node:worker_threads";
import { characterStart } from "#backbone/basics";
import { joinParagraphs, type Line } from "./paragraphs.ts";

export interface TextLimits {
  /** The maximum length of the returned text, in UTF-16 code units. */
  maxLength: number;
  maxMs?: number;
  /** The maximum memory in bytes that the thread may use outside its heap, where decompressed pages are stored. */
  maxBytes?: number;
}

export const MAX_EXTRACTION_MS = 20_000;
const MAX_HEAP_MB = 192;
const MEMORY_CHECK_INTERVAL_MS = 50;

/**
 * Returns the text of a PDF, with one paragraph per line. Returns "" if the PDF has no text, as in a scan, or if it
 * can't be read.
 */
export async function extractPdfText(
  content: Uint8Array,
  { maxLength, maxMs = MAX_EXTRACTION_MS, maxBytes = 256 * 1024 * 1024 }: TextLimits,
): Promise<string> {
  const worker = new Worker(new URL("./text-worker.ts", import.meta.url), {
    // The thread gets a copy of the content, because it takes ownership of the memory.
    workerData: { content: new Uint8Array(content), maxLength: maxLength * 2 },
    resourceLimits: { maxOldGenerationSizeMb: MAX_HEAP_MB },
    // These options detach the thread's output, which discards the PDF library's warnings about damaged files.
    stdout: true,
    stderr: true,
  });
  const pages: Line[][] = [];
  const terminate = (): void => void worker.terminate();
  const timer = setTimeout(terminate, maxMs);
  const memoryCheck = setInterval(() => {
    // The call fails if the thread has ended in the meantime, which can be ignored.
    worker.getHeapStatistics().then(
      ({ external_memory: bytes }) => bytes > maxBytes && terminate(),
      () => {},
    );
  }, MEMORY_CHECK_INTERVAL_MS);
  await new Promise<void>((resolve) => {
    worker.on("message", (page: Line[]) => pages.push(page));
    // The thread fails if the file is damaged, has a password or needs too much memory. The error is ignored, and the
    // pages that were read so far are used.
    worker.on("error", () => {});
    worker.on("exit", () => resolve());
  });
  clearTimeout(timer);
  clearInterval(memoryCheck);
  const text = cleanUpText(joinParagraphs(pages));
  return text.slice(0, findCutPosition(text, maxLength)).trimEnd();
}

/**
 * Returns the position at which to cut a text so that it has at most `maxLength` characters. It prefers the end of a
 * paragraph, and then the end of a sentence, as long as that end lies in the last third of the allowed length.
 */
export function findCutPosition(text: string, maxLength: number): number {
  if (text.length <= maxLength) return text.length;
  const ends = [
    text.lastIndexOf("\n", maxLength),
    text.lastIndexOf(". ", maxLength - 1) + 1,
  ];
  return ends.find((end) => end > (maxLength * 2) / 3) ?? characterStart(text, maxLength);
}

/** Removes soft hyphens, replaces control characters by spaces, and collapses repeated spaces and line breaks. */
export const cleanUpText = (text: string): string =>
  text
    .replaceAll("\u00ad", "")
    .replace(/[^\P{C}\n]/gu, " ")
    .replace(/[^\S\n]+/g, " ")
    .replace(/ ?\n[ \n]*/g, "\n")
    .trim();
