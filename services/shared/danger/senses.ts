/** Decides by its neighbours what a word with two meanings says. */
import { finderOf, type Word } from "../text/wording.ts";
import { isThing } from "./concepts.ts";
import type { Mention } from "./lexicon.ts";
import { NAME } from "./names.ts";

/** In words. */
const [PARTNER_REACH, SUBJECT_REACH] = [7, 20];

/** In German and Ukrainian, a lamp that "burns" is lit. */
const findShining = finderOf(
  "brennt/brennen/brannte*/glimmt/glimmen/горить/горят*/горіти/горит",
);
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
const findImpersonal = finderOf("brennt/brannte es | es brennt/brannte");
/**
 * A clause that begins so speaks of the lamp before it: "Flurlicht. Brennt Tag und Nacht". In Ukrainian it must also end
 * there, because what burns may follow.
 */
const HOURS =
  "tag/tags*/nacht/nachts/dauer*/ständig/durchgehend/ununterbrochen/dunkeln/uhr";
const HOURS_UK = "день/вдень/ніч/вночі/ночами/постійно/цілодобово";
const findHours = finderOf(`
  brennt/brennen .. ${HOURS} | sie/es/er brennt/brennen .. ${HOURS}
  горить/горят* .. ${HOURS_UK} . | вона/воно/він/вони горить/горят* .. ${HOURS_UK} . | ${HOURS_UK} горить/горят* .`);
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
  ein/einen/einem/der/den/dem/vom/zum/beim/in/durch/wegen/hilfe/achtung/großer/kleiner/schwerer brand
  brand im/in/auf/am/an/bei/beim/nebenan/hinter/vor/neben/unter/über/einer/eines/der/des/von/mehrerer/meine*/unsere*/gelegt/ausgebrochen`);
const FELL = "fell/впав/впала/впали/упав/упала/упали/випав/випала";
/** After a person, these say that the person fell, and not a thing of theirs: "Dem Kind ist der Ball runtergefallen". */
const findFalls = finderOf(`
  ${FELL}/fallen/gestürzt/stürzte | has/have/just/щойно ${FELL}/fallen | has/have just fallen | had a fall | had a bad fall
  from/upstairs/downstairs/next/slipped/tripped/з/із/зверху/знизу/послизну* .. ${FELL}/fallen
  ist/sind/bin/im/in/auf/am/vom/von/aus/die/schwer .. gestürzt/*untergestürzt
  ist/bin die .. *untergefallen/*abgefallen | ist/bin vom/von/aus .. *gefallen | vom/von/aus .. *gefallen`);
const FIRST_PERSON = new Set(["i", "ive", "ich", "bin", "я"]);
/** These also stand for things. */
const THIRD_PERSON = new Set(["er", "sie", "він", "вона"]);
/** The person after these only owns what falls, or is only imagined. */
const findBystander = finderOf(`
  dem/einem/meinem/unserem/meiner/unserer/beim/vom/у/в/на/до/біля/від
  if/before/wenn/falls/bevor/якщо/поки/щоб`);
/** Without their umlaut, "Abfällen", "Unfällen" and "fällen" would be a fall. */
const NO_FALL = /f(?:ä|ae)llen$/i;

const COSTS = "*kosten/*preis/*preise/miete/mieten/costs/prices/rent/rents/bills";
const FITTINGS =
  "*gurt/*dichtung/*matte/*kabel/*schnur/*band/*schlauch/*schlüssel/*laden/*vorhang/jalousie/markise/zeitung/wäsche";
const PLACED = "in/im/an/am/unter/unterm/hinter/zwischen/durch/von/vom/bei/beim/mit";
const ARTICLES = "der/die/das/dem/den";
/** The verbs of these wordings have another concept than alone. The last wording that fits counts. */
const IDIOMS = [
  {
    verbs: ["beating"],
    concept: "assault",
    find: finderOf(`
      hitting/beating/beats/punching his/her/their wife/girlfriend/partner/husband/child*/kid/kids/son/daughter/mother
      schlägt seine/seinen/sein/ihre/ihren/ihr frau/freundin/partner*/mann/kind/kinder/sohn/tochter/mutter
      бє дружину/жінку/дитину/дітей | бє свою/своїх дружину/жінку/дитину/дітей`),
  },
  {
    verbs: ["fire", "trapped", "leave", "fall", "fallen"],
    concept: "paper",
    find: finderOf(`
      ${COSTS} explod* | ${COSTS} ist/sind/has/have/are .. explod* | explodierend*/exploding ${COSTS}
      let me/us out of my/our/the/this lease/contract/tenancy/agreement
      fell/fallen/falling into arrears/debt | fell/fallen/falling a bit/month behind`),
  },
  {
    verbs: ["pinned"],
    concept: "stuck",
    find: finderOf(`
      ${FITTINGS} ist eingeklemmt | ist der/die/das ${FITTINGS} eingeklemmt
      die/das/den ${FITTINGS} eingeklemmt`),
  },
  {
    verbs: ["pinned"],
    concept: "pinned",
    find: finderOf(`
      ${PLACED} ${ARTICLES} ${FITTINGS} eingeklemmt | ${PLACED} ${ARTICLES} ${FITTINGS} ist eingeklemmt
      ${PLACED} ${FITTINGS} ist eingeklemmt`),
  },
];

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
  const hours = findHours(words).filter(({ first }) => !words[first - 1]?.spelt);
  const timed = new Set(hours.flatMap(({ first }) => [first, first + 1]));
  const hasCry = findCries(words).length > 0;
  const isLit = (verb: number): boolean => {
    const near = findNear(verb, SUBJECT_REACH);
    if (hasCry || near.some(({ concept }) => EVIDENCE.has(concept))) return false;
    if (denied.has(verb) && !impersonal.has(verb))
      return near.some(({ first }) => lamps.has(first));
    const own = near.filter(({ first }) => clauses[first] === clauses[verb]);
    const hasNoSubject = own.every(
      ({ concept, first }) => first === verb || concept === "lamp" || !isThing(concept),
    );
    if (timed.has(verb) && hasNoSubject)
      return (
        near.some(({ first }) => lamps.has(first) && !noSubject.has(first)) &&
        !near.some(
          ({ concept, first }) => FLAMMABLE.has(concept) && !noSubject.has(first),
        )
      );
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

/** The positions of the verbs that say that a person has fallen. */
function findFallenPeople(words: readonly Word[], findNear: FindNear): number[] {
  const falls = findFalls(words);
  if (falls.length === 0) return [];
  const bystanders = new Set(findBystander(words).map(({ last }) => last + 1));
  const isPerson = (at: number): boolean =>
    findNear(at, 1).some(({ concept, last }) => concept === "person" && last === at);
  const isSubject = (at: number): boolean => {
    const word = words[at]?.spelt ?? "";
    if (bystanders.has(at)) return false;
    if (!THIRD_PERSON.has(word))
      return word === NAME || FIRST_PERSON.has(word) || isPerson(at);
    return (
      at === 0 || findNear(at, PARTNER_REACH).some(({ concept }) => concept === "person")
    );
  };
  return falls
    .filter(
      ({ first, last }) =>
        isSubject(first - 1) ||
        words[first]?.spelt === "bin" ||
        (first === last && isPerson(last + 1)),
    )
    .map(({ last }) => last);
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
  const fallen = new Set(findFallenPeople(words, findNear));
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
  const idioms = new Map<number, (typeof IDIOMS)[number]>();
  for (const idiom of IDIOMS)
    for (const { first, last } of idiom.find(words))
      for (let at = first; at <= last; at++) idioms.set(at, idiom);
  const applyIdiom = (one: Mention): Mention => {
    const idiom = idioms.get(one.first);
    return idiom?.verbs.includes(one.concept) ? { ...one, concept: idiom.concept } : one;
  };
  return mentions
    .filter((one) => !isMistaken(one))
    .map((one) => (smoking.has(one.first) ? { ...one, concept: "smoke" } : one))
    .map((one) => (fallen.has(one.first) ? { ...one, concept: "fallen" } : one))
    .map(applyIdiom)
    .filter(
      ({ partners, first }) =>
        !partners ||
        findNear(first, PARTNER_REACH).some(({ concept }) => partners.includes(concept)),
    )
    .map((one) => (lit.has(one.first) ? { ...one, concept: "lit" } : one));
}
