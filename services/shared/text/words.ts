/** Splits text into words for the search. The same rules are used for indexing, for queries and for highlighting. */
import { createTrimmer, excerpt } from "#backbone/basics";
import { APOSTROPHES, fold, isAsciiWord } from "./fold.ts";

/**
 * The version of the rules that split text into words. Increase it whenever a text would give different words than
 * before, so that the search indexes are rebuilt.
 */
export const WORD_RULES_VERSION = 3;

/** The number of UTF-16 code units at the start of a text that are indexed. The rest of a longer text is ignored. */
const MAX_INDEXED_LENGTH = 10_000;
/** Longer words are truncated to this length, both in the index and in queries. */
const MAX_WORD_LENGTH = 64;
/** The maximum number of words in a query. Further words are ignored. */
const MAX_QUERY_WORDS = 8;

/**
 * Matches a character of a script without spaces between words, such as Chinese or Thai. In such text, every pair of
 * adjacent characters counts as a word.
 */
const UNSPACED_CHARACTER =
  "[[\\p{L}\\p{M}\\p{Nl}]&&[\\p{Script=Han}\\p{Script=Hiragana}\\p{Script=Katakana}\\p{Script=Thai}\\p{Script=Lao}" +
  "\\p{Script=Khmer}\\p{Script=Myanmar}ー々〆〇ｰﾞﾟ\\u3099\\u309a]]";
const LETTER = `[[\\p{L}\\p{M}\\p{N}\\p{Cf}\\p{Default_Ignorable_Code_Point}]--${UNSPACED_CHARACTER}]`;
const APOSTROPHE = `(?<=[\\p{L}\\p{M}])[${APOSTROPHES}](?=\\p{L})`;
const HYPHENS = "[\\-‐‑﹣－]";
const HYPHEN = `${HYPHENS}(?=[\\p{L}\\p{N}])`;
/**
 * Matches the space between a single letter and a number. It is treated like a hyphen, so that the flat "B 12" also
 * matches "B12" and "B-12".
 */
const SPACE_BEFORE_NUMBER = "(?<=(?<![\\p{L}\\p{M}\\p{N}])\\p{L})\\p{Zs}(?=\\p{Nd})";
const NUMBER_SEPARATOR = "(?<=\\p{Nd})[.,](?=\\p{Nd})";
/** Matches the symbols at the end of "C++" and "C#", which are kept as a part of the word. */
const SYMBOL_SUFFIX = "(?<=\\p{L})(?:\\+\\+|#(?![\\p{L}\\p{N}]))";
const WORD = `${LETTER}(?:${LETTER}|${APOSTROPHE}|${HYPHEN}|${SPACE_BEFORE_NUMBER}|${NUMBER_SEPARATOR})*(?:${SYMBOL_SUFFIX})?`;
const UNSPACED_RUN = `(?:${UNSPACED_CHARACTER}[\\p{Cf}\\p{Default_Ignorable_Code_Point}]*)+`;
const EMOJI = "(?![©®™])\\p{Extended_Pictographic}|\\p{Regional_Indicator}{2}";
/** Matches a ticket number, such as `#61` or `№ 61`. */
const TICKET_NUMBER = "(?<![\\p{L}\\p{N}])[#＃№]\\p{Zs}?\\d{1,9}(?![\\p{L}\\p{N}])";
const WORD_SEPARATOR = new RegExp(`${HYPHENS}|\\p{Zs}`, "v");
const TOKEN = new RegExp(
  `(?<run>${UNSPACED_RUN})|(?<picture>${EMOJI})|(?<number>${TICKET_NUMBER})|${WORD}`,
  "gv",
);

interface TextRange {
  start: number;
  end: number;
}
/** A word, number or emoji in a text, with its position. */
export interface Token extends TextRange {
  /** The words under which the token is indexed. For example, "Wi-Fi" is indexed as `wi`, `fi` and `wifi`. */
  words: string[];
}

/** A word of a search query, with the other spellings that should match too. */
export interface QueryWord {
  word: string;
  variants: string[];
  /**
   * Is set only for scripts without spaces, such as Chinese, in which each pair of adjacent characters counts as a
   * word. It is the offset in the query of the unbroken run of characters that contains this pair, so pairs from the
   * same run have the same value.
   */
  run?: number;
}

/** A token with both its words for the index (`words`) and the words to search for if it occurs in a query. */
interface ScannedToken extends Token {
  queryWords: QueryWord[];
}

const toQueryWord = (word: string): QueryWord => ({ word, variants: [] });

function* scanTokens(text: string): Generator<ScannedToken> {
  for (const { 0: raw, index: start, groups = {} } of text.matchAll(TOKEN)) {
    const range = { start, end: start + raw.length };
    if (groups.run !== undefined) yield* splitIntoPairs(raw, start);
    else if (groups.picture !== undefined)
      yield { ...range, words: [raw], queryWords: [toQueryWord(raw)] };
    else if (groups.number !== undefined) yield { ...range, ...parseTicketNumber(raw) };
    else yield { ...range, ...parseWord(raw) };
  }
}

/** Returns the word under which a ticket's own number is indexed, such as `#61`. */
export const toTicketNumberWord = (number: number | string): string => `#${number}`;

/**
 * Parses a ticket number such as `#61`. In a query, it finds the ticket with that number, and also texts that contain
 * 61.
 */
function parseTicketNumber(raw: string): Omit<ScannedToken, keyof TextRange> {
  const number = raw.replace(/\D/g, "");
  return {
    words: [number],
    queryWords: [{ word: toTicketNumberWord(number), variants: [number] }],
  };
}

/**
 * Splits text without spaces into all pairs of adjacent characters, followed by the last character alone. For example,
 * 電梯坏了 gives 電梯, 梯坏, 坏了 and 了.
 */
function splitIntoPairs(raw: string, start: number): ScannedToken[] {
  const characters = [...raw.matchAll(/\P{M}[\p{M}\p{Cf}ﾞﾟ]*|\p{M}+/gu)].map(
    ({ 0: character, index }) => ({
      index: start + index,
      length: character.length,
      folded: fold(character),
    }),
  );
  return characters.map(({ index, length, folded }, position) => {
    const next = characters[position + 1];
    const word = folded + (next?.folded ?? "");
    const end = next ? next.index + next.length : index + length;
    return {
      start: index,
      end,
      words: [word],
      queryWords: next || position === 0 ? [{ ...toQueryWord(word), run: start }] : [],
    };
  });
}

/**
 * Returns the index words and query words for one written word. For example, "Wi-Fi" is indexed as `wi`, `fi` and
 * `wifi`, "O’Brien" as `obrien` and `brien`, and "24.12.2026" as itself and `2026`.
 */
function parseWord(raw: string): Omit<ScannedToken, keyof TextRange> {
  if (isAsciiWord(raw)) {
    const word = truncateWord(raw.toLowerCase());
    return {
      words: [word],
      queryWords: [{ word, variants: listOtherSpellings(raw, word) }],
    };
  }
  const pieces = raw.split(WORD_SEPARATOR).flatMap(splitIntoPieces);
  const joinedWord = truncateWord(pieces.map(({ word }) => word).join(""));
  const joinedWords = pieces.length > 1 && /\p{L}/u.test(joinedWord) ? [joinedWord] : [];
  const words = pieces.flatMap(({ word, withoutArticle, numberParts }) => [
    word,
    ...withoutArticle,
    ...numberParts,
  ]);
  const queryWords = pieces.map(({ word, withoutArticle, spellings }) => ({
    word,
    variants: [...joinedWords, ...withoutArticle, ...spellings],
  }));
  return { words: [...words, ...joinedWords], queryWords };
}

interface Piece {
  word: string;
  /**
   * The word without a short prefix before an apostrophe, or without the Arabic article, as in l'ascenseur, O'Brien and
   * المصعد. The list is empty if there is no such prefix.
   */
  withoutArticle: string[];
  /** The parts of a number with dots that have more than two digits, such as the year of a date. */
  numberParts: string[];
  /** Other spellings of the word that a query should match too, such as `groesse` for "Größe". */
  spellings: string[];
}

const trimPunctuation = createTrimmer("'.");

/**
 * Folds a word and splits it at any separators that result. A single character can give several pieces, such as ½,
 * which gives 1 and 2.
 */
function splitIntoPieces(raw: string): Piece[] {
  const pieces = fold(raw)
    .replaceAll(",", ".")
    .split(/[^\p{L}\p{N}\p{M}'.+#]+/u)
    .map(trimPunctuation)
    .filter((piece) => piece !== "");
  return pieces.map((piece) => {
    const [first = "", second = "", ...furtherParts] = piece.split("'");
    const word = truncateWord(piece.replaceAll("'", ""));
    return {
      word,
      withoutArticle:
        first.length <= 2 && second.length >= 3 && furtherParts.length === 0
          ? [truncateWord(second)]
          : stripArabicArticle(word),
      numberParts: piece.includes(".")
        ? piece.split(".").filter((part) => part.length > 2)
        : [],
      spellings: pieces.length === 1 ? listOtherSpellings(raw, word) : [],
    };
  });
}

const stripArabicArticle = (word: string): string[] =>
  [...word.matchAll(/^ال(.{3,})$/gu)].map(([, rest = ""]) => rest);

const truncateWord = (word: string): string => excerpt(word, MAX_WORD_LENGTH, "");

/** The two-letter spellings that people use for ä, ö, ü, ø and å on keyboards without these letters. */
const LETTER_DIGRAPHS: Readonly<Record<string, string>> = {
  ä: "ae",
  ö: "oe",
  ü: "ue",
  ø: "oe",
  å: "aa",
};
/**
 * Matches two letters that may stand for an umlaut or å, such as "oe". It doesn't match "ue" in words such as "neue",
 * "blauer" and "quer", or a pair at the end of a word, as in "blue".
 */
const DIGRAPH = /(?:ae|oe|(?<![aeq])ue|aa)(?=\p{L})/gu;

/**
 * Returns the other spellings that a query word should match. For example, "Groesse" and "Größe" find each other, and
 * "61" also finds the ticket #61.
 */
function listOtherSpellings(raw: string, word: string): string[] {
  if (/^\d{1,9}$/.test(word)) return [toTicketNumberWord(word)];
  const lowerCase = raw.normalize("NFC").toLowerCase();
  const withDigraphs = lowerCase.replace(
    /[äöüøå]/g,
    (letter) => LETTER_DIGRAPHS[letter] ?? letter,
  );
  const withoutDigraphs = word.replace(DIGRAPH, (pair) => pair.charAt(0));
  const spellings = [
    ...(withDigraphs === lowerCase
      ? []
      : [truncateWord(fold(withDigraphs).replaceAll("'", ""))]),
    withoutDigraphs,
  ];
  return spellings.filter((spelling) => spelling !== word);
}

/** Returns the distinct words under which a text is indexed, in the order of their first occurrence. */
export const extractWords = (text: string): string[] => [
  ...new Set(
    scanTokens(excerpt(text, MAX_INDEXED_LENGTH, "")).flatMap(({ words }) => words),
  ),
];

/** Splits a text into tokens, each with its index words and its position in the text. */
export const tokenize = (text: string): Token[] =>
  [...scanTokens(text)].map(({ start, end, words }) => ({ start, end, words }));

const PAIR = new RegExp(`^${UNSPACED_CHARACTER}`, "v");
/**
 * Returns whether the word is from a script without spaces, such as Chinese, and so consists of one or two characters.
 */
export const isCharacterPair = (word: string): boolean => PAIR.test(word);

/** Common words that don't help a search. They are removed from a query, unless the query has no other words. */
const STOP_WORDS = new Set(
  [
    "a an the of to in on at by for from with and or not is are was were be been am do does did has have had will would",
    "can could should may i me my we us our you your he she it its they them their this that these those there here",
    "what when where which who whom whose why how if then than so as about into any some please dont doesnt isnt whats",
    "der die das ein eine einen einem einer und oder nicht ist sind war im in am an auf zu zum zur von vom mit fur wer",
    "was wann wo wie warum welche welcher welches ich du er sie es wir ihr mein meine dein den dem des bei aus als",
    "і й та або не в у на з із до від за що як де коли хто чому який яка яке чи є це я ти він вона ми ви вони для про",
  ].flatMap((line) => line.split(" ").flatMap((word) => extractWords(word))),
);

/**
 * Returns up to eight distinct words of a query in order, each with its other spellings. Stop words, such as "the", are
 * left out unless the query has no other words.
 * @param extraStopWords further words that are treated like the built-in stop words
 */
export function parseQueryWords(
  query: string,
  extraStopWords?: ReadonlySet<string>,
): QueryWord[] {
  const allWords = [...scanTokens(query)].flatMap(({ queryWords }) => queryWords);
  const words = [
    ...new Map(allWords.map((queryWord) => [queryWord.word, queryWord])).values(),
  ];
  const significantWords = words.filter(
    ({ word }) => !STOP_WORDS.has(word) && !extraStopWords?.has(word),
  );
  return addJoinedVariants(
    (significantWords.length > 0 ? significantWords : words).slice(0, MAX_QUERY_WORDS),
  );
}

/**
 * Adds variants in which a word of one or two letters is joined with the next word. So the query `wi fi` also finds
 * "wifi", and `o brien` finds "obrien".
 */
function addJoinedVariants(words: readonly QueryWord[]): QueryWord[] {
  const joinIfShort = (a?: QueryWord, b?: QueryWord): string[] =>
    a && b && a.word.length <= 2 && !isCharacterPair(a.word) && /\p{L}$/u.test(a.word)
      ? [truncateWord(a.word + b.word)]
      : [];
  return words.map((queryWord, position) => ({
    ...queryWord,
    variants: [
      ...new Set([
        ...queryWord.variants,
        ...joinIfShort(words[position - 1], queryWord),
        ...joinIfShort(queryWord, words[position + 1]),
      ]),
    ],
  }));
}
