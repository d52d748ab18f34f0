/**
 * SentencePiece's unigram tokenizer: the most probable way to split each word. Hugging Face's package keeps the 250,000
 * tokens in a trie that takes 170 MB.
 */
const [START, END, UNKNOWN] = [0, 2, 3];
const WORD_START = "▁";
const LONGEST_TOKEN = 16;
/** Less probable than any token. */
const UNKNOWN_SCORE = -40;
/** The model was trained on texts of this length. */
const MAX_TOKENS = 128;

export type Tokenizer = (text: string) => number[];

/** The best split up to a position, by its last token. */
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
      for (let from = Math.max(0, end - LONGEST_TOKEN); from < end; from++) {
        const id = ids.get(word.slice(from, end)) ?? UNKNOWN;
        const score = scoreUpTo(from) + (scores[id] as number);
        // The first ids are markers, which a text can't contain.
        if (id > UNKNOWN && score > best.score) best = { score, from, id };
      }
      splits.push(best);
    }
    return splits;
  }

  return (text) => {
    const start = text.normalize("NFKC").slice(0, MAX_TOKENS * LONGEST_TOKEN);
    const words = start.replace(/\p{Cf}/gu, "").match(/\S+/g) ?? [];
    const tokens = words.flatMap((word) => traceBack(findSplits(WORD_START + word)));
    return [START, ...tokens.slice(0, MAX_TOKENS - 2), END];
  };
}

/** Unknown letters in a row make one token. */
function traceBack(splits: readonly Split[]): number[] {
  const tokens: number[] = [];
  for (let end = splits.length - 1; end > 0; ) {
    const { id, from } = splits[end] as Split;
    if (id !== UNKNOWN || tokens[0] !== UNKNOWN) tokens.unshift(id);
    end = from;
  }
  return tokens;
}
