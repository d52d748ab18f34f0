/** Splits text into words, in the same way for indexing, queries and highlighting. */
import { createTrimmer, excerpt } from "#backbone/basics";
import { APOSTROPHES, fold, isPlain } from "./fold.ts";

/** Increase this when the same text gives other words than before. Indexes with older rules are then rebuilt. */
export const WORD_RULES = 3;

/** Only the beginning of longer texts is indexed, in UTF-16 units. */
const MAX_INDEXED = 10_000;
/** Only the beginning of longer words is indexed. */
const MAX_WORD = 64;
/** Further words of a query are ignored. */
const MAX_QUERY_WORDS = 8;

/** Scripts without spaces between words. Every pair of adjacent characters counts as a word. */
const UNSPACED =
  "[[\\p{L}\\p{M}\\p{Nl}]&&[\\p{Script=Han}\\p{Script=Hiragana}\\p{Script=Katakana}\\p{Script=Thai}\\p{Script=Lao}" +
  "\\p{Script=Khmer}\\p{Script=Myanmar}ー々〆〇ｰﾞﾟ\\u3099\\u309a]]";
const LETTER = `[[\\p{L}\\p{M}\\p{N}\\p{Cf}\\p{Default_Ignorable_Code_Point}]--${UNSPACED}]`;
const APOSTROPHE = `(?<=[\\p{L}\\p{M}])[${APOSTROPHES}](?=\\p{L})`;
const HYPHENS = "[\\-‐‑﹣－]";
const HYPHEN = `${HYPHENS}(?=[\\p{L}\\p{N}])`;
/** B 12 is the same flat as B12 and B-12. */
const LOOSE_SPACE = "(?<=(?<![\\p{L}\\p{M}\\p{N}])\\p{L})\\p{Zs}(?=\\p{Nd})";
const POINT = "(?<=\\p{Nd})[.,](?=\\p{Nd})";
/** C++ and C#. */
const SIGN = "(?<=\\p{L})(?:\\+\\+|#(?![\\p{L}\\p{N}]))";
const WORD = `${LETTER}(?:${LETTER}|${APOSTROPHE}|${HYPHEN}|${LOOSE_SPACE}|${POINT})*(?:${SIGN})?`;
const RUN = `(?:${UNSPACED}[\\p{Cf}\\p{Default_Ignorable_Code_Point}]*)+`;
const PICTURE = "(?![©®™])\\p{Extended_Pictographic}|\\p{Regional_Indicator}{2}";
/** A ticket number: `#61` or `№ 61`. */
const NUMBER = "(?<![\\p{L}\\p{N}])[#＃№]\\p{Zs}?\\d{1,9}(?![\\p{L}\\p{N}])";
const BETWEEN = new RegExp(`${HYPHENS}|\\p{Zs}`, "v");
const TOKEN = new RegExp(
  `(?<run>${RUN})|(?<picture>${PICTURE})|(?<number>${NUMBER})|${WORD}`,
  "gv",
);

interface Place {
  start: number;
  end: number;
}
/** A part of a text with its position. */
export interface Token extends Place {
  /** The words under which it is indexed. */
  words: string[];
}

/** A word of a query with its alternatives. */
export interface QueryWord {
  word: string;
  also: string[];
  /** For pairs of characters: the number of the unspaced run they belong to. */
  run?: number;
}

/** A token with its words for the index and for queries. */
interface Read extends Token {
  asked: QueryWord[];
}

const only = (word: string): QueryWord => ({ word, also: [] });

function* read(text: string): Generator<Read> {
  for (const { 0: raw, index: start, groups = {} } of text.matchAll(TOKEN)) {
    const place = { start, end: start + raw.length };
    if (groups.run !== undefined) yield* pairsOf(raw, start);
    else if (groups.picture !== undefined)
      yield { ...place, words: [raw], asked: [only(raw)] };
    else if (groups.number !== undefined) yield { ...place, ...numberOf(raw) };
    else yield { ...place, ...wordOf(raw) };
  }
}

/** The word under which a ticket number is indexed. */
export const wordOfNumber = (number: number | string): string => `#${number}`;

/** `#61` is the ticket with that number, or a text that contains it. */
function numberOf(raw: string): Omit<Read, keyof Place> {
  const number = raw.replace(/\D/g, "");
  return { words: [number], asked: [{ word: wordOfNumber(number), also: [number] }] };
}

/** 電梯坏了 -> 電梯 梯坏 坏了 了: pairs of adjacent characters, and the last one. */
function pairsOf(raw: string, start: number): Read[] {
  const characters = [...raw.matchAll(/\P{M}[\p{M}\p{Cf}ﾞﾟ]*|\p{M}+/gu)].map(
    ({ 0: character, index }) => ({
      index: start + index,
      length: character.length,
      folded: fold(character),
    }),
  );
  return characters.map(({ index, length, folded }, at) => {
    const next = characters[at + 1];
    const word = folded + (next?.folded ?? "");
    const end = next ? next.index + next.length : index + length;
    return {
      start: index,
      end,
      words: [word],
      asked: next || at === 0 ? [{ ...only(word), run: start }] : [],
    };
  });
}

/** Wi-Fi -> wi fi wifi; O’Brien -> obrien brien; 24.12.2026 -> 24.12.2026 2026. */
function wordOf(raw: string): Omit<Read, keyof Place> {
  if (isPlain(raw)) {
    const word = cut(raw.toLowerCase());
    return { words: [word], asked: [{ word, also: spellingsOf(raw, word) }] };
  }
  const pieces = raw.split(BETWEEN).flatMap(piecesOf);
  const whole = cut(pieces.map(({ word }) => word).join(""));
  const joined = pieces.length > 1 && /\p{L}/u.test(whole) ? [whole] : [];
  const words = pieces.flatMap(({ word, tail, parts }) => [word, ...tail, ...parts]);
  const asked = pieces.map(({ word, tail, spellings }) => ({
    word,
    also: [...joined, ...tail, ...spellings],
  }));
  return { words: [...words, ...joined], asked };
}

interface Piece {
  word: string;
  /** The word after an elided or Arabic article: l'ascenseur, O'Brien, المصعد. */
  tail: string[];
  /** The year of a date. */
  parts: string[];
  /** Alternative spellings. */
  spellings: string[];
}

const withoutMarksAround = createTrimmer("'.");

/** A single character can contain several words: ½. */
function piecesOf(raw: string): Piece[] {
  const pieces = fold(raw)
    .replaceAll(",", ".")
    .split(/[^\p{L}\p{N}\p{M}'.+#]+/u)
    .map(withoutMarksAround)
    .filter((piece) => piece !== "");
  return pieces.map((piece) => {
    const [first = "", second = "", ...more] = piece.split("'");
    const word = cut(piece.replaceAll("'", ""));
    return {
      word,
      tail:
        first.length <= 2 && second.length >= 3 && more.length === 0
          ? [cut(second)]
          : articleOff(word),
      parts: piece.includes(".")
        ? piece.split(".").filter((part) => part.length > 2)
        : [],
      spellings: pieces.length === 1 ? spellingsOf(raw, word) : [],
    };
  });
}

const articleOff = (word: string): string[] =>
  [...word.matchAll(/^ال(.{3,})$/gu)].map(([, rest = ""]) => rest);

const cut = (word: string): string => excerpt(word, MAX_WORD, "");

/** ä, ö, ü, ø and å as they are written without them. */
const SPELT: Readonly<Record<string, string>> = {
  ä: "ae",
  ö: "oe",
  ü: "ue",
  ø: "oe",
  å: "aa",
};
/** Except in words such as neue, blauer and quer, and at the end, as in blue. */
const SPELT_OUT = /(?:ae|oe|(?<![aeq])ue|aa)(?=\p{L})/gu;

/** Groesse can mean Größe and vice versa; 61 can be a ticket number. */
function spellingsOf(raw: string, word: string): string[] {
  if (/^\d{1,9}$/.test(word)) return [wordOfNumber(word)];
  const lower = raw.normalize("NFC").toLowerCase();
  const long = lower.replace(/[äöüøå]/g, (letter) => SPELT[letter] ?? letter);
  const short = word.replace(SPELT_OUT, (pair) => pair.charAt(0));
  const others = [
    ...(long === lower ? [] : [cut(fold(long).replaceAll("'", ""))]),
    short,
  ];
  return others.filter((other) => other !== word);
}

/** Distinct words in order. */
export const wordsOf = (text: string): string[] => [
  ...new Set(read(excerpt(text, MAX_INDEXED, "")).flatMap(({ words }) => words)),
];

/** The words with their positions. */
export const tokensOf = (text: string): Token[] =>
  [...read(text)].map(({ start, end, words }) => ({ start, end, words }));

const PAIR = new RegExp(`^${UNSPACED}`, "v");
/** One or two characters of an unspaced script. */
export const isPair = (word: string): boolean => PAIR.test(word);

/** Words without a meaning for the search. They are ignored if other words remain. */
const STOP_WORDS = new Set(
  [
    "a an the of to in on at by for from with and or not is are was were be been am do does did has have had will would",
    "can could should may i me my we us our you your he she it its they them their this that these those there here",
    "what when where which who whom whose why how if then than so as about into any some please dont doesnt isnt whats",
    "der die das ein eine einen einem einer und oder nicht ist sind war im in am an auf zu zum zur von vom mit fur wer",
    "was wann wo wie warum welche welcher welches ich du er sie es wir ihr mein meine dein den dem des bei aus als",
    "і й та або не в у на з із до від за що як де коли хто чому який яка яке чи є це я ти він вона ми ви вони для про",
  ].flatMap((line) => line.split(" ").flatMap((word) => wordsOf(word))),
);

/** The distinct words of a query in order. @param ignored further words that are treated like the stop words */
export function parseQueryWords(
  query: string,
  ignored?: ReadonlySet<string>,
): QueryWord[] {
  const all = [...read(query)].flatMap(({ asked }) => asked);
  const words = [...new Map(all.map((asked) => [asked.word, asked])).values()];
  const telling = words.filter(
    ({ word }) => !STOP_WORDS.has(word) && !ignored?.has(word),
  );
  return joinedWithNeighbours(
    (telling.length > 0 ? telling : words).slice(0, MAX_QUERY_WORDS),
  );
}

/** `wi fi` also matches wifi, and `o brien` matches obrien: a part of one or two letters may belong to the next word. */
function joinedWithNeighbours(words: readonly QueryWord[]): QueryWord[] {
  const joined = (a?: QueryWord, b?: QueryWord): string[] =>
    a && b && a.word.length <= 2 && !isPair(a.word) && /\p{L}$/u.test(a.word)
      ? [cut(a.word + b.word)]
      : [];
  return words.map((one, at) => ({
    ...one,
    also: [
      ...new Set([
        ...one.also,
        ...joined(words[at - 1], one),
        ...joined(one, words[at + 1]),
      ]),
    ],
  }));
}
