/**
 * Validates text that people have typed, for example that it is not blank and has no control characters. Each check
 * returns undefined if the text is valid. Otherwise it returns the problem in words that can follow the field's name,
 * such as "is blank: …".
 */

/** Matches a visible character: anything except white space, control and zero-width characters, and combining marks. */
const VISIBLE_CHARACTER =
  /[^\p{White_Space}\p{Default_Ignorable_Code_Point}\p{Cc}\p{Cf}\p{Cs}\p{M}\u2800\u{1d159}]/u;
/** Matches any line break, including rare ones such as the Unicode line separator. */
const LINE_BREAK = /[\n\v\f\r\u0085\u2028\u2029]/u;
const CONTROL = /\p{Cc}/u;
/**
 * Matches the control characters that a text of several lines may not contain: all except tab, line feed and carriage
 * return.
 */
const CONTROL_IN_MULTILINE = /(?![\t\n\r])\p{Cc}/u;
const NONCHARACTER = /\p{Noncharacter_Code_Point}/u;
/**
 * Matches the characters that change the writing direction. They can make a name or a file extension look like a
 * different one.
 */
const BIDI = /\p{Bidi_Control}/u;

const CHARACTER_NAMES: Readonly<Record<number, string>> = {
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

/**
 * Describes a character for an error message, such as `U+202E RIGHT-TO-LEFT OVERRIDE` or `U+0007, a control character`.
 */
function describeCharacter(character: string): string {
  const code = character.codePointAt(0) ?? 0;
  const number = `U+${code.toString(16).toUpperCase().padStart(4, "0")}`;
  const name = CHARACTER_NAMES[code];
  if (name) return `${number} ${name}`;
  if (CONTROL.test(character)) return `${number}, a control character`;
  return NONCHARACTER.test(character) ? `${number}, an invalid character` : number;
}

const describeForbidden = (character: string): string =>
  `contains ${describeCharacter(character)}; remove it`;
const checkForbidden = (text: string, pattern: RegExp): string | undefined => {
  const [character] = pattern.exec(text) ?? [];
  return character === undefined ? undefined : describeForbidden(character);
};

export const isBlank = (text: string): boolean => !VISIBLE_CHARACTER.test(text);
export const checkNotBlank = (text: string): string | undefined =>
  isBlank(text) ? "is blank: it contains no visible characters" : undefined;

/**
 * Checks that the text has no lone surrogate (half of a UTF-16 pair), because it would be stored in MongoDB as a
 * different character.
 */
export function checkSurrogates(text: string): string | undefined {
  if (text.isWellFormed()) return undefined;
  const [surrogate = ""] = /\p{Cs}/u.exec(text) ?? [];
  return `contains half a character (the lone surrogate ${describeCharacter(surrogate)}); remove or complete it`;
}

/** Checks a text that must be a single visible line, such as a name, a title or a file name. */
export const checkSingleLine = (text: string): string | undefined =>
  checkSurrogates(text) ??
  checkForbidden(text, LINE_BREAK) ??
  checkForbidden(text, CONTROL) ??
  checkForbidden(text, BIDI) ??
  checkForbidden(text, NONCHARACTER) ??
  checkNotBlank(text);

/** Checks a text that may have several lines, such as a comment or a description. */
export const checkMultiline = (text: string): string | undefined =>
  checkSurrogates(text) ??
  checkForbidden(text, CONTROL_IN_MULTILINE) ??
  checkForbidden(text, NONCHARACTER) ??
  checkBidi(text) ??
  checkNotBlank(text);

const BIDI_OPENER = /[\u202a\u202b\u2066-\u2068]/u;
const BIDI_OVERRIDE = /[\u202d\u202e]/u;
const findClosingCharacter = (opener: string): string =>
  opener < "\u2066" ? "\u202c" : "\u2069";

/**
 * Checks the characters that control the writing direction. Marks (U+200E, U+200F, U+061C), embeddings and isolates are
 * allowed, because Arabic and Hebrew need them next to other scripts. An embedding or isolate must be closed on the
 * same line, or it would also reverse any text that is shown after it. Overrides are rejected, because they reverse the
 * letters of words, which no language needs.
 */
function checkBidi(text: string): string | undefined {
  if (!BIDI.test(text)) return undefined;
  return (
    checkForbidden(text, BIDI_OVERRIDE) ??
    text
      .split(LINE_BREAK)
      .map(checkBidiPairs)
      .find((fault) => fault !== undefined)
  );
}

function checkBidiPairs(line: string): string | undefined {
  const openers: string[] = [];
  for (const character of line) {
    if (BIDI_OPENER.test(character)) openers.push(character);
    if (character !== "\u202c" && character !== "\u2069") continue;
    const opener = openers.pop();
    if (opener === undefined || findClosingCharacter(opener) !== character)
      return `contains ${describeCharacter(character)} without an opening character; remove it`;
  }
  const [unclosed] = openers;
  return unclosed === undefined
    ? undefined
    : `contains ${describeCharacter(unclosed)}, which is not closed on its line; close or remove it`;
}

/**
 * Returns a function that removes the given characters from both ends of a string. The lookbehind keeps it linear:
 * without that, a long run of spaces inside the string would take quadratic time.
 * @param characters the content of a regular expression's character class, such as `\s.`
 */
export function createTrimmer(characters: string): (text: string) => string {
  const pattern = new RegExp(
    `^[${characters}]+|(?<![${characters}])[${characters}]+$`,
    "gu",
  );
  return (text) => text.replace(pattern, "");
}

const trimBlanks = createTrimmer("\\p{Zs}\\u200b\\u2060\\ufeff");

/**
 * Returns a single line in the form in which it is stored: in Unicode's normal form NFC, and without blanks at its
 * ends.
 */
export const normalizeLine = (text: string): string => trimBlanks(text.normalize("NFC"));
