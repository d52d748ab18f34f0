import { sentencesOf } from "../local/sentences.ts";

/** In characters. An embedding is an average, in which one sentence among many would vanish. */
const CHUNK = 280;
const PIECE = /\S.{0,278}(?=\s|$)|\S{1,280}/gu;
/** Of a longer text the model reads the beginning and the end. The rules read all of it. */
const [FIRST, LAST] = [6, 2];

/** Splits a text into groups of sentences. */
export function splitIntoChunks(text: string): string[] {
  const chunks: string[] = [];
  for (const piece of sentencesOf(text).flatMap((one) => one.match(PIECE) ?? [])) {
    const fits = (chunks.at(-1)?.length ?? CHUNK) + piece.length < CHUNK;
    chunks.push(fits ? `${chunks.pop()} ${piece}` : piece);
  }
  return chunks.filter((_, at) => at < FIRST || at >= chunks.length - LAST);
}
