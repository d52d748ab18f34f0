/**
 * The forms of a listed word, as stems with the endings that they take. MongoDB's text index knows no Ukrainian, and
 * would need a query for each word of a concept. All words are folded, so й is и and ї is і.
 */

export type Language = "en" | "de" | "uk";

export interface Stem {
  stem: string;
  endings: ReadonlySet<string>;
}

/** `-` is the stem by itself. */
const endings = (list: string): ReadonlySet<string> =>
  new Set(list.split(" ").map((ending) => ending.replace("-", "")));

const NONE = endings("-");
const EN = endings("- s ed ing");
const EN_PLURAL = endings("- s");
const EN_HISS = endings("- es ed ing");
const EN_E = endings("e es ed ing");
const EN_Y = endings("y ys ies ied ying");
const EN_DOUBLED = endings("ed ing");
const DE = endings("- e en er es em ern s");
const DE_E = endings("e en er es");
const DE_L_R = endings("- n s t");
const DE_VERB = endings("en ens e t et st te ten");
const DE_PARTICIPLE = endings("t et en");
const UK = endings(
  "- а я у ю и і о е є ь ом ем єм ою ею єю ів іи еи ам ям ами ями ах ях ові еві ии ого ому им ім их іх ими оі",
);
/** The vowel that ends a verb's stem, the person or tense, and the reflexive particle. */
const UK_VERB = new Set(
  [...endings("- а я и і у ю ува юва")].flatMap((vowel) =>
    [...endings("ти в ла ло ли ю є е ть єш єте ємо ите те ють тиме тимуть")].flatMap(
      (ending) => ["", "ся", "ться"].map((particle) => vowel + ending + particle),
    ),
  ),
);

/** A shorter stem with an ending is too often another word. */
const MIN_STEM = 3;

function english(word: string): Stem[] {
  if (word.endsWith("e")) return [{ stem: word.slice(0, -1), endings: EN_E }];
  if (/[^aeou]y$/.test(word)) return [{ stem: word.slice(0, -1), endings: EN_Y }];
  if (/(?:s|x|ch|sh)$/.test(word)) return [{ stem: word, endings: EN_HISS }];
  // Caring is no form of car, nor rated of rat.
  if (/^[^aeiou]{1,3}[aeiou][bdgmnprt]$/.test(word))
    return [
      { stem: word, endings: EN_PLURAL },
      { stem: word + word.slice(-1), endings: EN_DOUBLED },
    ];
  return [{ stem: word, endings: EN }];
}

function german(word: string): Stem[] {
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

function ukrainian(word: string): Stem[] {
  const verb = /(?:[ую]ва|[аяиіу])ти(?:ся)?$/.exec(word);
  if (verb && verb.index >= MIN_STEM)
    return [{ stem: word.slice(0, verb.index), endings: UK_VERB }];
  return [{ stem: word.replace(/(?:ии|іи|[аяуиіоеь])$/, ""), endings: UK }];
}

const RULES = { en: english, de: german, uk: ukrainian };

/** The word itself is always among its forms. */
export function stemsOf(word: string, language: Language): Stem[] {
  const stems = RULES[language](word).filter(({ stem }) => stem.length >= MIN_STEM);
  return stems.some((one) => isFormOf(word, one))
    ? stems
    : [...stems, { stem: word, endings: NONE }];
}

export const isFormOf = (word: string, { stem, endings }: Stem): boolean =>
  word.startsWith(stem) && endings.has(word.slice(stem.length));

/** The languages in which a word of unknown origin may be written. */
export const languagesOf = (word: string): Language[] =>
  /\p{Script=Cyrillic}/u.test(word) ? ["uk"] : ["en", "de"];
