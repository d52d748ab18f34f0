/** Recognises danger to people or the building in a report. Pure, and independent of any AI provider. */
import {
  finderOf,
  finderOfSigns,
  type Span,
  type Word,
  wordsIn,
  writtenIn,
} from "../text/wording.ts";
import { DANGERS, type Danger } from "./kinds.ts";
import * as lists from "./words.ts";

export interface Recognised {
  kind: Danger;
  /** The words of the text that say so. */
  because: string[];
}

const SIGNS = DANGERS.map((kind) => ({ kind, find: finderOfSigns(lists.SIGNS[kind]) }));
const findHarmless = finderOf(lists.HARMLESS);
const findDenials = finderOf(lists.DENIALS);
const findDeniable = finderOf(lists.DENIABLE);
const findDenialsAfter = finderOf(lists.DENIALS_AFTER);

/** "No smell of gas or smoke" and "запаху газу немає" deny. "Not sure, gas smell" does not. */
function denialIn(words: readonly Word[]): (span: Span) => boolean {
  const deniable = new Set(findDeniable(words).map(({ first }) => first));
  const reach = (from: number, step: number): number[] => {
    const reached: number[] = [];
    for (let at = from; deniable.has(at); at += step) reached.push(at);
    return reached;
  };
  const after = new Set(findDenials(words).flatMap(({ last }) => reach(last + 1, 1)));
  const before = new Set(
    findDenialsAfter(words).flatMap(({ first }) => reach(first - 1, -1)),
  );
  return ({ first, last }) => after.has(first) || before.has(last);
}

/** The smoke of "smoke alarm" is harmless. "Smoke alarm is going off" says more, and is not. */
function harmlessIn(words: readonly Word[]): (span: Span) => boolean {
  const covered = new Uint8Array(words.length);
  for (const { first, last } of findHarmless(words)) covered.fill(1, first, last + 1);
  return ({ first, last }) => covered[first] === 1 && covered[last] === 1;
}

/** All dangers of a text, the gravest first. */
export function dangersIn(text: string): Recognised[] {
  const words = wordsIn(text);
  const isHarmless = harmlessIn(words);
  const isDenied = denialIn(words);
  return SIGNS.flatMap(({ kind, find }) => {
    const said = find(words).filter((span) => !isHarmless(span) && !isDenied(span));
    const because = [...new Set(said.map((span) => writtenIn(words, span)))];
    return because.length > 0 ? [{ kind, because }] : [];
  });
}
