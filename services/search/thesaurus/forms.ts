/**
 * Derives the inflected forms of a thesaurus word, as stems with their possible endings. MongoDB's text index is not
 * used for this, because it does not support Ukrainian and would need one query for each synonym. All words are in
 * lower case without accents, so й is written as и, and ї as і.
 */

export type Language = "en" | "de" | "uk";

export interface Stem {
  stem: string;
  endings: ReadonlySet<string>;
}

/**
 * Parses a list of word endings that are separated by spaces. `-` stands for the empty ending, which is the stem alone.
 */
const parseEndings = (list: string): ReadonlySet<string> =>
  new Set(list.split(" ").map((ending) => ending.replace("-", "")));

const NO_ENDING = parseEndings("-");
const EN = parseEndings("- s ed ing");
const EN_PLURAL = parseEndings("- s");
const EN_SIBILANT = parseEndings("- es ed ing");
const EN_E = parseEndings("e es ed ing");
const EN_Y = parseEndings("y ys ies ied ying");
const EN_DOUBLED = parseEndings("ed ing");
const DE = parseEndings("- e en er es em ern s");
const DE_E = parseEndings("e en er es");
const DE_L_R = parseEndings("- n s t");
const DE_VERB = parseEndings("en ens e t et st te ten");
const DE_PARTICIPLE = parseEndings("t et en");
const UK = parseEndings(
  "- а я у ю и і о е є ь ом ем єм ою ею єю ів іи еи ам ям ами ями ах ях ові еві ии ого ому им ім их іх ими оі",
);
/**
 * The endings of Ukrainian verbs. Each combines the stem's final vowel, a suffix for the person or tense, and an
 * optional reflexive particle.
 */
const UK_VERB = new Set(
  [...parseEndings("- а я и і у ю ува юва")].flatMap((vowel) =>
    [...parseEndings("ти в ла ло ли ю є е ть єш єте ємо ите те ють тиме тимуть")].flatMap(
      (ending) => ["", "ся", "ться"].map((particle) => vowel + ending + particle),
    ),
  ),
);

/** Shorter stems are not used, because with an ending they too often spell an unrelated word. */
const MIN_STEM_LENGTH = 3;

function stemEnglish(word: string): Stem[] {
  if (word.endsWith("e")) return [{ stem: word.slice(0, -1), endings: EN_E }];
  if (/[^aeou]y$/.test(word)) return [{ stem: word.slice(0, -1), endings: EN_Y }];
  if (/(?:s|x|ch|sh)$/.test(word)) return [{ stem: word, endings: EN_SIBILANT }];
  // A short word such as "rat" doubles its last letter before "ed" and "ing". So "rated" is not taken for a form of
  // "rat", nor "caring" for a form of "car".
  if (/^[^aeiou]{1,3}[aeiou][bdgmnprt]$/.test(word))
    return [
      { stem: word, endings: EN_PLURAL },
      { stem: word + word.slice(-1), endings: EN_DOUBLED },
    ];
  return [{ stem: word, endings: EN }];
}

function stemGerman(word: string): Stem[] {
  if (word.endsWith("en")) {
    const stem = word.slice(0, -2);
    return [
      { stem, endings: DE_VERB },
      { stem: `ge${stem}`, endings: DE_PARTICIPLE },
    ];
  }
  if (word.endsWith("e")) return [{ stem: word.slice(0, -1), endings: DE_E }];
  return [{ stem: word, endings: /e[lr]$/.test(word) ? DE_L_R : DE }];
}

function stemUkrainian(word: string): Stem[] {
  const verb = /(?:[ую]ва|[аяиіу])ти(?:ся)?$/.exec(word);
  if (verb && verb.index >= MIN_STEM_LENGTH)
    return [{ stem: word.slice(0, verb.index), endings: UK_VERB }];
  return [{ stem: word.replace(/(?:ии|іи|[аяуиіоеь])$/, ""), endings: UK }];
}

const STEMMERS = { en: stemEnglish, de: stemGerman, uk: stemUkrainian };

/**
 * Returns the stems and endings that make up a word's forms. If they don't cover the word itself, it is added as a stem
 * without endings.
 */
export function listStems(word: string, language: Language): Stem[] {
  const stems = STEMMERS[language](word).filter(
    ({ stem }) => stem.length >= MIN_STEM_LENGTH,
  );
  return stems.some((stem) => isFormOf(word, stem))
    ? stems
    : [...stems, { stem: word, endings: NO_ENDING }];
}

export const isFormOf = (word: string, { stem, endings }: Stem): boolean =>
  word.startsWith(stem) && endings.has(word.slice(stem.length));

/**
 * Returns the languages that a word may belong to: Ukrainian if it has Cyrillic letters, and otherwise English or
 * German.
 */
export const guessLanguages = (word: string): Language[] =>
  /\p{Script=Cyrillic}/u.test(word) ? ["uk"] : ["en", "de"];
