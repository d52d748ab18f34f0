/**
 * Implements SentencePiece's unigram tokenizer, which splits each word into its most probable sequence of tokens.
 * Hugging Face's package is not used, because it keeps the 250,000 tokens in a trie that takes 170 MB.
 */
const [START, END, UNKNOWN] = [0, 2, 3];
const WORD_START = "▁";
const MAX_TOKEN_LENGTH = 16;
/** The log probability of a character that is not in the vocabulary. It is lower than that of any token. */
const UNKNOWN_SCORE = -40;
/** A text is cut off after this many tokens, because the model was trained on texts of this length. */
const MAX_TOKENS = 128;

export type Tokenizer = (text: string) => number[];

/**
 * The most probable way to split the beginning of a word into tokens. `score` is the total score of these tokens.
 * `from` and `id` are the start position and the id of the last of them.
 */
interface Split {
  score: number;
  from: number;
  id: number;
}

export function createTokenizer(vocabulary: string): Tokenizer {
  const ids = new Map<string, number>();
  const scores: number[] = [];
  for (const line of vocabulary.split("\n")) {
    const [token, score] = line.split("\t");
    if (token && score) ids.set(token, scores.push(Number(score)) - 1);
  }

  function findSplits(word: string): Split[] {
    const splits: Split[] = [{ score: 0, from: 0, id: START }];
    const scoreUpTo = (end: number): number => (splits[end] as Split).score;
    for (let end = 1; end <= word.length; end++) {
      let best = {
        score: scoreUpTo(end - 1) + UNKNOWN_SCORE,
        from: end - 1,
        id: UNKNOWN,
      };
      for (let from = Math.max(0, end - MAX_TOKEN_LENGTH); from < end; from++) {
        const id = ids.get(word.slice(from, end)) ?? UNKNOWN;
        const score = scoreUpTo(from) + (scores[id] as number);
        // The ids up to `UNKNOWN` belong to special markers, such as the start of the text, so they are never matched
        // against a word.
        if (id > UNKNOWN && score > best.score) best = { score, from, id };
      }
      splits.push(best);
    }
    return splits;
  }

  return (text) => {
    const start = text.normalize("NFKC").slice(0, MAX_TOKENS * MAX_TOKEN_LENGTH);
    const words = start.replace(/\p{Cf}/gu, "").match(/\S+/g) ?? [];
    const tokens = words.flatMap((word) => traceBack(findSplits(WORD_START + word)));
    return [START, ...tokens.slice(0, MAX_TOKENS - 2), END];
  };
}

/**
 * Returns a word's token ids by following the best splits backwards from the word's end. Consecutive unknown characters
 * become a single `UNKNOWN` token.
 */
function traceBack(splits: readonly Split[]): number[] {
  const tokens: number[] = [];
  for (let end = splits.length - 1; end > 0;) {
    const { id, from } = splits[end] as Split;
    if (id !== UNKNOWN || tokens[0] !== UNKNOWN) tokens.unshift(id);
    end = from;
  }
  return tokens;
}
