/**
 * Rules for all texts written by people: not blank, single-line, no control characters. The functions return the rest
 * of a sentence that begins with the field's name, or undefined if the text is valid.
 */

/** Visible characters: everything except spaces, zero-width characters, and marks without a letter. */
const SEEN =
  /[^\p{White_Space}\p{Default_Ignorable_Code_Point}\p{Cc}\p{Cf}\p{Cs}\p{M}\u2800\u{1d159}]/u;
/** All line breaks, including rare ones. */
const LINE_BREAK = /[\n\v\f\r\u0085\u2028\u2029]/u;
const CONTROL = /\p{Cc}/u;
/** Control characters except tab and line breaks, for texts of several lines. */
const CONTROL_IN_LINES = /(?![\t\n\r])\p{Cc}/u;
const NONCHARACTER = /\p{Noncharacter_Code_Point}/u;
/** Characters that change the writing direction. A name or file extension could be displayed as another one. */
const BIDI = /\p{Bidi_Control}/u;

const NAMES: Readonly<Record<number, string>> = {
  0: "NULL",
  9: "CHARACTER TABULATION",
  10: "LINE FEED",
  13: "CARRIAGE RETURN",
  27: "ESCAPE",
  127: "DELETE",
  133: "NEXT LINE",
  1564: "ARABIC LETTER MARK",
  8206: "LEFT-TO-RIGHT MARK",
  8207: "RIGHT-TO-LEFT MARK",
  8232: "LINE SEPARATOR",
  8233: "PARAGRAPH SEPARATOR",
  8234: "LEFT-TO-RIGHT EMBEDDING",
  8235: "RIGHT-TO-LEFT EMBEDDING",
  8236: "POP DIRECTIONAL FORMATTING",
  8237: "LEFT-TO-RIGHT OVERRIDE",
  8238: "RIGHT-TO-LEFT OVERRIDE",
  8294: "LEFT-TO-RIGHT ISOLATE",
  8295: "RIGHT-TO-LEFT ISOLATE",
  8296: "FIRST STRONG ISOLATE",
  8297: "POP DIRECTIONAL ISOLATE",
};

/** `U+202E RIGHT-TO-LEFT OVERRIDE`, or for characters without a name `U+0007, a control character`. */
function characterName(character: string): string {
  const code = character.codePointAt(0) ?? 0;
  const number = `U+${code.toString(16).toUpperCase().padStart(4, "0")}`;
  const name = NAMES[code];
  if (name) return `${number} ${name}`;
  if (CONTROL.test(character)) return `${number}, a control character`;
  return NONCHARACTER.test(character) ? `${number}, an invalid character` : number;
}

const holds = (character: string): string =>
  `contains ${characterName(character)}; remove it`;
const holdsFirst = (text: string, pattern: RegExp): string | undefined => {
  const [found] = pattern.exec(text) ?? [];
  return found === undefined ? undefined : holds(found);
};

export const isBlank = (text: string): boolean => !SEEN.test(text);
export const blankFault = (text: string): string | undefined =>
  isBlank(text) ? "is blank: it contains no visible characters" : undefined;

/** A lone surrogate, which MongoDB would replace by another character. */
export function surrogateFault(text: string): string | undefined {
  if (text.isWellFormed()) return undefined;
  const [half = ""] = /\p{Cs}/u.exec(text) ?? [];
  return `contains half a character (the lone surrogate ${characterName(half)}); remove or complete it`;
}

/** For names, titles and file names. */
export const lineFault = (text: string): string | undefined =>
  surrogateFault(text) ??
  holdsFirst(text, LINE_BREAK) ??
  holdsFirst(text, CONTROL) ??
  holdsFirst(text, BIDI) ??
  holdsFirst(text, NONCHARACTER) ??
  blankFault(text);

/** For longer texts. */
export const textFault = (text: string): string | undefined =>
  surrogateFault(text) ??
  holdsFirst(text, CONTROL_IN_LINES) ??
  holdsFirst(text, NONCHARACTER) ??
  bidiFault(text) ??
  blankFault(text);

const OPENS = /[\u202a\u202b\u2066-\u2068]/u;
const OVERRIDE = /[\u202d\u202e]/u;
const closerOf = (opener: string): string => (opener < "\u2066" ? "\u202c" : "\u2069");

/**
 * Marks (U+200E, U+200F, U+061C), embeddings and isolates are needed to mix Arabic and Hebrew with other scripts. They
 * are allowed, but must be closed on their line. Otherwise they would also reverse text that we add, such as a quote in
 * a notification. Overrides reverse the spelling of words, which no language needs.
 */
function bidiFault(text: string): string | undefined {
  if (!BIDI.test(text)) return undefined;
  return (
    holdsFirst(text, OVERRIDE) ??
    text
      .split(LINE_BREAK)
      .map(pairingFault)
      .find((fault) => fault !== undefined)
  );
}

function pairingFault(line: string): string | undefined {
  const open: string[] = [];
  for (const character of line) {
    if (OPENS.test(character)) open.push(character);
    if (character !== "\u202c" && character !== "\u2069") continue;
    const opener = open.pop();
    if (opener === undefined || closerOf(opener) !== character)
      return `contains ${characterName(character)} without an opening character; remove it`;
  }
  const [left] = open;
  return left === undefined
    ? undefined
    : `contains ${characterName(left)}, which is not closed on its line; close or remove it`;
}

/**
 * Trims characters of a class (regular expression syntax) at both ends in linear time. Without the lookbehind, a long
 * run of spaces within the text would take quadratic time.
 */
export function trimmer(characters: string): (text: string) => string {
  const around = new RegExp(
    `^[${characters}]+|(?<![${characters}])[${characters}]+$`,
    "gu",
  );
  return (text) => text.replace(around, "");
}

const withoutBlanksAround = trimmer("\\p{Zs}\\u200b\\u2060\\ufeff");

/** The stored form of a single line: NFC, trimmed. */
export const tidyLine = (text: string): string =>
  withoutBlanksAround(text.normalize("NFC"));
