import { sentencesOf } from "../local/sentences.ts";
import type { Embed, Embedding } from "./embedding.ts";

/** In characters. An embedding is an average, in which one sentence among many would vanish. */
const CHUNK = 280;
const PIECE = /\S.{0,278}(?=\s|$)|\S{1,280}/gu;
/** Of a longer text the model reads the beginning and the end. The rules read all of it. */
const [FIRST, LAST] = [6, 2];

export interface Chunk {
  text: string;
  embedding: Embedding;
}

function groupSentences(sentences: readonly string[]): string[] {
  const chunks: string[] = [];
  for (const piece of sentences.flatMap((one) => one.match(PIECE) ?? [])) {
    const fits = (chunks.at(-1)?.length ?? CHUNK) + piece.length < CHUNK;
    chunks.push(fits ? `${chunks.pop()} ${piece}` : piece);
  }
  return chunks;
}

export const splitIntoChunks = (text: string): string[] =>
  groupSentences([...new Set(sentencesOf(text))]).filter(
    (_, at, all) => at < FIRST || at >= all.length - LAST,
  );

/** One after the other, so that a long text shares the model's thread with the others. */
export const readChunks = (embed: Embed, whole: string): Promise<Chunk[]> =>
  Array.fromAsync(splitIntoChunks(whole), async (text) => ({
    text,
    embedding: await embed(text),
  }));
