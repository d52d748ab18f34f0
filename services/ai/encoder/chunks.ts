import { splitSentences } from "../local/sentences.ts";
import type { Embed, Embedding } from "./embedding.ts";

/**
 * The maximum length, in characters, of a chunk of text that is embedded at once. An embedding is an average over its
 * text, so a single sentence would hardly affect the embedding of a long text.
 */
const MAX_CHUNK_LENGTH = 280;
const SENTENCE_PIECE = /\S.{0,278}(?=\s|$)|\S{1,280}/gu;
/**
 * The language model reads only the first six and the last two chunks of a long text. The built-in rules still read the
 * whole text.
 */
const [LEADING_CHUNKS, TRAILING_CHUNKS] = [6, 2];

export interface Chunk {
  text: string;
  embedding: Embedding;
}

function groupSentences(sentences: readonly string[]): string[] {
  const chunks: string[] = [];
  for (const piece of sentences.flatMap(
    (sentence) => sentence.match(SENTENCE_PIECE) ?? [],
  )) {
    const fits =
      (chunks.at(-1)?.length ?? MAX_CHUNK_LENGTH) + piece.length < MAX_CHUNK_LENGTH;
    chunks.push(fits ? `${chunks.pop()} ${piece}` : piece);
  }
  return chunks;
}

export const splitIntoChunks = (text: string): string[] =>
  groupSentences([...new Set(splitSentences(text))]).filter(
    (_, index, chunks) =>
      index < LEADING_CHUNKS || index >= chunks.length - TRAILING_CHUNKS,
  );

/**
 * Splits a text into chunks and computes their embeddings. The chunks are embedded one after the other, so that a long
 * text does not keep other texts waiting for the model's single thread.
 */
export const embedChunks = (embed: Embed, fullText: string): Promise<Chunk[]> =>
  Array.fromAsync(splitIntoChunks(fullText), async (text) => ({
    text,
    embedding: await embed(text),
  }));
