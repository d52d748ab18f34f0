/**
 * Finds what a text says in many wordings, in time that grows with the text alone. A list has one wording a line, or
 * several separated by `|`:
 *
 * - `smell/stink` is either word; `leak*`, `*rohr` and `*qualm*` are the beginning, the end and a part of a word;
 * - `..` stands for up to four words of the same clause, none of which is a negation;
 * - `.` is the end of a clause.
 */
import { fold } from "./fold.ts";

/** A word, or the punctuation that ends a clause. */
export interface Word {
  /** Empty for punctuation. */
  spelt: string;
  written: string;
}
/** The positions of the first and the last word. */
export interface Span {
  first: number;
  last: number;
}
export type Spelling = (word: string) => string;
export type Finder = (words: readonly Word[]) => Span[];

/** Without case, accents and apostrophes. */
export const plainly: Spelling = (word) => fold(word).replaceAll("'", "");

const PIECE = /([\p{L}\p{N}\p{M}\p{Cf}'‘’‛ʼ`´＇]+)|[.,;:!?…\n–—]+/gu;

export function wordsIn(text: string, spell: Spelling = plainly): Word[] {
  const known = new Map<string, string>();
  return [...text.matchAll(PIECE)].map(([written, word]) => {
    const spelt = word === undefined ? "" : (known.get(word) ?? spell(word));
    known.set(written, spelt);
    return { spelt, written };
  });
}

export const writtenIn = (words: readonly Word[], { first, last }: Span): string =>
  words
    .slice(first, last + 1)
    .map(({ written }) => written.toLowerCase())
    .join(" ");

const NEGATIONS = `not no never nobody dont doesnt didnt isnt arent wasnt hasnt havent wont cant cannot wouldnt
  nicht nie kein keine keinen keinem keiner niemand не ні немає нема ніхто ніколи`;
const MOST_SKIPPED = 4;
const GAP = "..";
const END = ".";
/** Wordings are looked up by this many letters of their first word. */
const KEY = 2;

type Test = (word: string) => boolean;
interface Step {
  /** undefined: the clause ends here. */
  fits: Test | undefined;
  /** How many other words may come before it. */
  skips: number;
}

const SPELT_OUT: Readonly<Record<string, string>> = { ä: "ae", ö: "oe", ü: "ue" };
/** Keyboards without umlauts write `Tuer`. */
const formsOf = (slot: string): string[] => [
  ...new Set(
    slot
      .split("/")
      .flatMap((form) => [form, form.replace(/[äöü]/g, (one) => SPELT_OUT[one] ?? one)]),
  ),
];

const isPart = (form: string): boolean => form.includes("*");

function testOf(form: string, spell: Spelling): Test {
  const part = spell(form.replaceAll("*", ""));
  if (form.startsWith("*"))
    return form.endsWith("*")
      ? (word) => word.includes(part)
      : (word) => word.endsWith(part);
  return form.endsWith("*") ? (word) => word.startsWith(part) : (word) => word === part;
}

function stepsOf(slots: readonly string[], spell: Spelling): Step[] {
  return slots.flatMap((slot, at): Step[] => {
    if (slot === GAP) return [];
    if (slot === END) return [{ fits: undefined, skips: 0 }];
    const forms = formsOf(slot);
    const whole = new Set(
      forms.filter((form) => !isPart(form)).map((form) => spell(form)),
    );
    const parts = forms.filter(isPart).map((form) => testOf(form, spell));
    const fits: Test = (word) => whole.has(word) || parts.some((test) => test(word));
    return [{ fits, skips: slots[at - 1] === GAP ? MOST_SKIPPED : 0 }];
  });
}

/** Wordings by their first letters. "": those that begin with the end of a word. */
function indexOf(list: string, spell: Spelling): Map<string, Step[][]> {
  const index = new Map<string, Step[][]>();
  for (const wording of list.split(/[|\n]/)) {
    const slots = wording.split(" ").filter((slot) => slot !== "");
    if (slots[0] === undefined) continue;
    const steps = stepsOf(slots, spell);
    const keys = formsOf(slots[0]).map((form) =>
      form.startsWith("*") ? "" : spell(form.replaceAll("*", "")).slice(0, KEY),
    );
    for (const key of keys.includes("") ? [""] : new Set(keys))
      index.set(key, [...(index.get(key) ?? []), steps]);
  }
  return index;
}

interface Reading {
  words: readonly Word[];
  negations: ReadonlySet<string>;
}
const NOWHERE = -1;

/** The position of the last word, if the steps from `done` on fit the words from `from` on. */
function endOf(
  steps: readonly Step[],
  done: number,
  text: Reading,
  from: number,
): number {
  const step = steps[done];
  if (!step) return from - 1;
  if (!step.fits) return text.words[from]?.spelt ? NOWHERE : from - 1;
  for (let at = from; at <= from + step.skips; at++) {
    const word = text.words[at]?.spelt;
    if (!word) break;
    const end = step.fits(word) ? endOf(steps, done + 1, text, at + 1) : NOWHERE;
    if (end !== NOWHERE || text.negations.has(word)) return end;
  }
  return NOWHERE;
}

/** Finds the longest wording that begins at each word. @param spell the same as for the text */
export function finderOf(list: string, spell: Spelling = plainly): Finder {
  const negations = new Set(NEGATIONS.split(/\s+/).map(spell));
  const index = indexOf(list, spell);
  const anywhere = index.get("") ?? [];
  // Plain loops, because dozens of finders look at every word of every report.
  return (words) => {
    const text = { words, negations };
    const spans: Span[] = [];
    for (let first = 0; first < words.length; first++) {
      const likely = index.get((words[first] as Word).spelt.slice(0, KEY));
      const last = Math.max(
        likely ? longest(likely, text, first) : NOWHERE,
        longest(anywhere, text, first),
      );
      if (last !== NOWHERE) spans.push({ first, last });
    }
    return spans;
  };
}

function longest(wordings: readonly Step[][], text: Reading, first: number): number {
  let last = NOWHERE;
  for (const steps of wordings) last = Math.max(last, endOf(steps, 0, text, first));
  return last;
}

/** Words that mean something only in the company of others. */
export interface Sign {
  words: string;
  /** One of these must be near, also in another sentence. */
  near?: string;
  /** None of these may be near. */
  unless?: string;
}

/** In words and punctuation: about a short sentence. */
const NEAR = 12;

function nearness(spans: readonly Span[], length: number): (span: Span) => boolean {
  const covered = new Uint8Array(length);
  for (const { first, last } of spans)
    covered.fill(1, Math.max(0, first - NEAR), last + NEAR + 1);
  return ({ first, last }) => covered[first] === 1 || covered[last] === 1;
}

export function finderOfSigns(signs: readonly Sign[], spell: Spelling = plainly): Finder {
  const finders = signs.map(({ words: list, near, unless }): Finder => {
    const find = finderOf(list, spell);
    const findNear = near === undefined ? undefined : finderOf(near, spell);
    const findUnless = finderOf(unless ?? "", spell);
    return (words) => {
      const found = find(words);
      if (found.length === 0) return found;
      const isBacked = findNear ? nearness(findNear(words), words.length) : () => true;
      const isExcused = nearness(findUnless(words), words.length);
      return found.filter((span) => isBacked(span) && !isExcused(span));
    };
  });
  return (words) => finders.flatMap((find) => find(words));
}
