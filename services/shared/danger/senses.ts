/** Decides by its neighbours what a word with two meanings says. */
import { finderOf, type Word } from "../text/wording.ts";
import type { Mention } from "./lexicon.ts";

/** In words. */
const [PARTNER_REACH, SUBJECT_REACH] = [7, 20];

/** In German and Ukrainian, a lamp that "burns" is lit. */
const findShining = finderOf("brennt/brennen/glimmt/glimmen/горить/горят*/горіти/горит");
/** "Brennt seit Montag nicht", but not "es brennt wir kommen nicht raus" or "brennt nicht weit von hier". */
const findUnlit = finderOf(`
  brennt/brennen nicht . | brennt/brennen nicht mehr/richtig/seit
  brennt/brennen seit/immer/schon/noch/wieder/leider/nachts/abends/auch .. nicht .
  brennt/brennen seit/schon/leider/nachts/abends/auch .. nicht mehr .`);
const findDenied = finderOf(`
  brennt/brennen nicht | brennt/brennen gar/wieder/noch/leider/auch nicht`);
/** The word after these is a place, or is missing, so it is not what burns: "neben der Lampe", "kein Licht". */
const findNoSubject = finderOf(`
  neben/an/unter/über/hinter/bei/in/aus der/dem/den/einer/einem | am/beim/im/ohne/kein*
  біля/на/під/над/за/без/немає/нема | in/by/near/at/behind the`);
/** "Es brennt" is a fire, also in a text without commas. */
const findImpersonal = finderOf("brennt es | es brennt");
/** The last part of a compound says what it is: a "Lampenschirm" that burns is on fire. */
const findLamps = finderOf(`
  *licht/*lichter/*lampe/*lampen/*leuchte/*leuchten/*laterne/*laternen/*birne/*birnen/*beleuchtung/*röhre/*röhren/*strahler/*lämpchen/led
  світло/світла/свет/світильник*/світлофор*/освітлення/ламп*/ліхтар*/фонар*/індикатор*`);
const findCries = finderOf("hilfe/feuerwehr/notfall/рятуйте/пожежних");
const EVIDENCE = new Set("fire smoke burnt smell spark hot".split(" "));
const FLAMMABLE = new Set(
  "socket wire meter appliance heater dirt vehicle battery furniture tree hedge".split(
    " ",
  ),
);
const SMOKING = new Set(
  "socket wire meter appliance heater battery furniture lamp".split(" "),
);
/** A person who does this smokes tobacco, and a thing is on fire. */
const findSmoking = finderOf(`
  is/are/was/were/been/started/starts/keeps/began smoking | rauchen`);
/** Elsewhere, "Brand" is a name or the English word. */
const findBlaze = finderOf(`
  ein/einen/einem/der/den/dem/vom/in/hilfe/achtung/großer/kleiner brand
  brand im/in/auf/am/bei/beim/nebenan/hinter/vor/neben`);
/** Without their umlaut, "Abfällen", "Unfällen" and "fällen" would be a fall. */
const NO_FALL = /f(?:ä|ae)llen$/i;

/** The full stop of "Nr. 4" ends no clause. */
function numberClauses(words: readonly Word[]): number[] {
  let clause = 0;
  return words.map(({ spelt, written }, at) => {
    const isInside = written === "." && /^\d/.test(words[at + 1]?.spelt ?? "");
    return spelt || isInside ? clause : ++clause;
  });
}

type FindNear = (at: number, reach: number) => Mention[];

/** The positions of the verbs that say whether a lamp is lit. */
function findLit(words: readonly Word[], findNear: FindNear): Set<number> {
  const verbs = findShining(words).map(({ first }) => first);
  if (verbs.length === 0) return new Set();
  const clauses = numberClauses(words);
  const unlit = new Set(findUnlit(words).map(({ first }) => first));
  const denied = new Set(findDenied(words).map(({ first }) => first));
  const noSubject = new Set(findNoSubject(words).map(({ last }) => last + 1));
  const impersonal = new Set(
    findImpersonal(words).flatMap(({ first, last }) => [first, last]),
  );
  const lamps = new Set(findLamps(words).map(({ first }) => first));
  const hasCry = findCries(words).length > 0;
  const isLit = (verb: number): boolean => {
    const near = findNear(verb, SUBJECT_REACH);
    if (hasCry || near.some(({ concept }) => EVIDENCE.has(concept))) return false;
    if (denied.has(verb) && !impersonal.has(verb))
      return near.some(({ first }) => lamps.has(first));
    const own = near.filter(({ first }) => clauses[first] === clauses[verb]);
    const isSubject = ({ first }: Mention): boolean =>
      impersonal.has(verb) || noSubject.has(first)
        ? first > verb && first <= verb + 2
        : true;
    return (
      own.some((one) => lamps.has(one.first) && isSubject(one)) &&
      !own.some((one) => FLAMMABLE.has(one.concept) && !noSubject.has(one.first))
    );
  };
  return new Set(verbs.filter((verb) => unlit.has(verb) || isLit(verb)));
}

/** The positions of the verbs that say that a thing gives off smoke. */
function findSmokingThings(words: readonly Word[], findNear: FindNear): number[] {
  const verbs = findSmoking(words).map(({ last }) => last);
  if (verbs.length === 0) return [];
  const clauses = numberClauses(words);
  const noSubject = new Set(findNoSubject(words).map(({ last }) => last + 1));
  return verbs.filter((verb) =>
    findNear(verb, PARTNER_REACH).some(
      ({ concept, first }) =>
        SMOKING.has(concept) &&
        first < verb &&
        clauses[first] === clauses[verb] &&
        !noSubject.has(first),
    ),
  );
}

export function chooseSenses(
  words: readonly Word[],
  mentions: readonly Mention[],
): Mention[] {
  const byWord = words.map((): Mention[] => []);
  for (const one of mentions) if (!one.partners) byWord[one.first]?.push(one);
  const findNear: FindNear = (at, reach) =>
    byWord.slice(Math.max(0, at - reach), at + reach + 1).flat();
  const lit = findLit(words, findNear);
  const smoking = new Set(findSmokingThings(words, findNear));
  const blazes = new Set(findBlaze(words).flatMap(({ first, last }) => [first, last]));
  // A title needs no article: "Brand", "Brand Mülltonne".
  const isTitle = (at: number): boolean =>
    at <= 2 &&
    !words[at - 1]?.spelt &&
    (!words[at + 1]?.spelt || findNear(at + 1, 0).length > 0);
  const isMistaken = ({ concept, first }: Mention): boolean =>
    words[first]?.spelt === "brand"
      ? !blazes.has(first) && !isTitle(first)
      : concept === "fall" && NO_FALL.test(words[first]?.written ?? "");
  return mentions
    .filter((one) => !isMistaken(one))
    .map((one) => (smoking.has(one.first) ? { ...one, concept: "smoke" } : one))
    .filter(
      ({ partners, first }) =>
        !partners ||
        findNear(first, PARTNER_REACH).some(({ concept }) => partners.includes(concept)),
    )
    .map((one) => (lit.has(one.first) ? { ...one, concept: "lit" } : one));
}
