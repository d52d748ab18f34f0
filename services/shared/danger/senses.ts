/** Decides what an ambiguous word in a report means, by looking at the words around it. */
import { createPhraseFinder, type Word } from "../text/phrase-finder.ts";
import { isObjectConcept } from "./concepts.ts";
import type { Mention } from "./lexicon.ts";
import { NAME_PLACEHOLDER } from "./names.ts";

/**
 * The number of words that are searched on each side of an ambiguous word. CONTEXT_DISTANCE applies when looking for
 * another word that settles its meaning. SUBJECT_DISTANCE applies when looking for the subject of a verb such as
 * "brennt" (burns).
 */
const [CONTEXT_DISTANCE, SUBJECT_DISTANCE] = [7, 20];

/**
 * Finds the German and Ukrainian verbs for "burn". They are ambiguous, because in these languages a lamp that "burns"
 * is merely switched on.
 */
const findBurnVerbs = createPhraseFinder(
  "brennt/brennen/brannte*/glimmt/glimmen/горить/горят*/горіти/горит",
);
/**
 * Finds phrases that say that a lamp doesn't light, such as "brennt seit Montag nicht" (hasn't lit since Monday). It
 * must not match fires, such as "es brennt wir kommen nicht raus" or "brennt nicht weit von hier".
 */
const findUnlitLampPhrases = createPhraseFinder(`
  brennt/brennen nicht . | brennt/brennen nicht mehr/richtig/seit
  brennt/brennen seit/immer/schon/noch/wieder/leider/nachts/abends/auch .. nicht .
  brennt/brennen seit/schon/leider/nachts/abends/auch .. nicht mehr .`);
const findNegatedBurning = createPhraseFinder(`
  brennt/brennen nicht | brennt/brennen gar/wieder/noch/leider/auch nicht`);
/**
 * Finds words after which a noun is not the subject of "burns", because the noun is a place or is said to be missing.
 * Examples are "neben der Lampe" (next to the lamp) and "kein Licht" (no light).
 */
const findNonSubjectMarkers = createPhraseFinder(`
  neben/an/unter/über/hinter/bei/in/aus der/dem/den/einer/einem | am/beim/im/ohne/kein*
  біля/на/під/над/за/без/немає/нема | in/by/near/at/behind the`);
/**
 * Finds the impersonal "es brennt" (there is a fire), which reports a fire even if a lamp is mentioned just before it
 * without a comma.
 */
const findImpersonalFirePhrases = createPhraseFinder(
  "brennt/brannte es | es brennt/brannte",
);
/**
 * Words for times of day and durations. A clause such as "Brennt Tag und Nacht" (is on day and night) has no subject,
 * so it refers to a lamp that was mentioned before, and reports no fire. In Ukrainian the subject may follow the verb,
 * so there the clause must end with the phrase.
 */
const TIME_WORDS_DE =
  "tag/tags*/nacht/nachts/dauer*/ständig/durchgehend/ununterbrochen/dunkeln/uhr";
const TIME_WORDS_UK = "день/вдень/ніч/вночі/ночами/постійно/цілодобово";
const findBurningTimes = createPhraseFinder(`
  brennt/brennen .. ${TIME_WORDS_DE} | sie/es/er brennt/brennen .. ${TIME_WORDS_DE}
  горить/горят* .. ${TIME_WORDS_UK} . | вона/воно/він/вони горить/горят* .. ${TIME_WORDS_UK} . | ${TIME_WORDS_UK} горить/горят* .`);
/**
 * Finds the words for lamps. A German compound counts only if it ends in such a word, because the last part of a
 * compound names the thing. So "Flurlampe" (hall lamp) is a lamp, but "Lampenschirm" (lampshade) is not, and a burning
 * lampshade is a fire.
 */
const findLamps = createPhraseFinder(`
  *licht/*lichter/*lampe/*lampen/*leuchte/*leuchten/*laterne/*laternen/*birne/*birnen/*beleuchtung/*röhre/*röhren/*strahler/*lämpchen/led
  світло/світла/свет/світильник*/світлофор*/освітлення/ламп*/ліхтар*/фонар*/індикатор*`);
const findCriesForHelp = createPhraseFinder("hilfe/feuerwehr/notfall/рятуйте/пожежних");
const FIRE_EVIDENCE = new Set("fire smoke burnt smell spark hot".split(" "));
const FLAMMABLE = new Set(
  "socket wire meter appliance heater dirt vehicle battery furniture tree hedge".split(
    " ",
  ),
);
const THINGS_THAT_SMOKE = new Set(
  "socket wire meter appliance heater battery furniture lamp".split(" "),
);
/** Finds the verb "smoking", which means tobacco if its subject is a person, and a fire if its subject is a thing. */
const findSmoking = createPhraseFinder(`
  is/are/was/were/been/started/starts/keeps/began smoking | rauchen`);
/** Finds phrases in which "Brand" is the German word for a fire. In other phrases it is a surname or the English word. */
const findBrandAsFire = createPhraseFinder(`
  ein/einen/einem/der/den/dem/vom/zum/beim/in/durch/wegen/hilfe/achtung/großer/kleiner/schwerer brand
  brand im/in/auf/am/an/bei/beim/nebenan/hinter/vor/neben/unter/über/einer/eines/der/des/von/mehrerer/meine*/unsere*/gelegt/ausgebrochen`);
const FELL = "fell/впав/впала/впали/упав/упала/упали/випав/випала";
/**
 * Finds verb phrases that, directly after a person, say that this person has fallen. They must not match the fall of an
 * object, as in "Dem Kind ist der Ball runtergefallen" (the child dropped the ball).
 */
const findFalls = createPhraseFinder(`
  ${FELL}/fallen/gestürzt/stürzte | has/have/just/щойно ${FELL}/fallen | has/have just fallen | had a fall | had a bad fall
  from/upstairs/downstairs/next/slipped/tripped/з/із/зверху/знизу/послизну* .. ${FELL}/fallen
  ist/sind/bin/im/in/auf/am/vom/von/aus/die/schwer .. gestürzt/*untergestürzt
  ist/bin die .. *untergefallen/*abgefallen | ist/bin vom/von/aus .. *gefallen | vom/von/aus .. *gefallen`);
const FIRST_PERSON = new Set(["i", "ive", "ich", "bin", "я"]);
/** Pronouns that can also refer to things in German and Ukrainian, so they need further evidence to count as a person. */
const THIRD_PERSON = new Set(["er", "sie", "він", "вона"]);
/**
 * Finds words which show that the person named next has not fallen. After "dem", the person only drops something, as in
 * "dem Kind ist der Ball runtergefallen". After "before" or "if", the fall is hypothetical, as in "before someone
 * fell".
 */
const findNotFallenMarkers = createPhraseFinder(`
  dem/einem/meinem/unserem/meiner/unserer/beim/vom/у/в/на/до/біля/від
  if/before/wenn/falls/bevor/якщо/поки/щоб`);
/**
 * Matches "Abfällen" (waste), "Unfällen" (accidents) and "fällen" (to cut down), which look like "fallen" once their
 * umlaut is removed.
 */
const NOT_A_FALL = /f(?:ä|ae)llen$/i;

const COSTS = "*kosten/*preis/*preise/miete/mieten/costs/prices/rent/rents/bills";
const JAMMABLE_OBJECTS =
  "*gurt/*dichtung/*matte/*kabel/*schnur/*band/*schlauch/*schlüssel/*laden/*vorhang/jalousie/markise/zeitung/wäsche";
const PLACE_PREPOSITIONS =
  "in/im/an/am/unter/unterm/hinter/zwischen/durch/von/vom/bei/beim/mit";
const ARTICLES = "der/die/das/dem/den";
/**
 * Phrases in which a verb has another meaning (concept) than usual. For example, "the costs have exploded" is about
 * paperwork and not about a fire. Within a phrase that `find` matches, the concepts listed in `verbs` are replaced by
 * `concept`. If several idioms match, the last wins.
 */
const IDIOMS = [
  {
    verbs: ["beating"],
    concept: "assault",
    find: createPhraseFinder(`
      hitting/beating/beats/punching his/her/their wife/girlfriend/partner/husband/child*/kid/kids/son/daughter/mother
      schlägt seine/seinen/sein/ihre/ihren/ihr frau/freundin/partner*/mann/kind/kinder/sohn/tochter/mutter
      бє дружину/жінку/дитину/дітей | бє свою/своїх дружину/жінку/дитину/дітей`),
  },
  {
    verbs: ["fire", "trapped", "leave", "fall", "fallen"],
    concept: "paper",
    find: createPhraseFinder(`
      ${COSTS} explod* | ${COSTS} ist/sind/has/have/are .. explod* | explodierend*/exploding ${COSTS}
      let me/us out of my/our/the/this lease/contract/tenancy/agreement
      fell/fallen/falling into arrears/debt | fell/fallen/falling a bit/month behind`),
  },
  {
    verbs: ["pinned"],
    concept: "stuck",
    find: createPhraseFinder(`
      ${JAMMABLE_OBJECTS} ist eingeklemmt | ist der/die/das ${JAMMABLE_OBJECTS} eingeklemmt
      die/das/den ${JAMMABLE_OBJECTS} eingeklemmt`),
  },
  {
    verbs: ["pinned"],
    concept: "pinned",
    find: createPhraseFinder(`
      ${PLACE_PREPOSITIONS} ${ARTICLES} ${JAMMABLE_OBJECTS} eingeklemmt | ${PLACE_PREPOSITIONS} ${ARTICLES} ${JAMMABLE_OBJECTS} ist eingeklemmt
      ${PLACE_PREPOSITIONS} ${JAMMABLE_OBJECTS} ist eingeklemmt`),
  },
];

/**
 * Returns, for each word, the number of the clause that it belongs to. A full stop before a digit, as in "Nr. 4",
 * doesn't end a clause.
 */
function numberClauses(words: readonly Word[]): number[] {
  let clause = 0;
  return words.map(({ normalized, original }, position) => {
    const isBeforeNumber =
      original === "." && /^\d/.test(words[position + 1]?.normalized ?? "");
    return normalized || isBeforeNumber ? clause : ++clause;
  });
}

type FindNearbyMentions = (position: number, distance: number) => Mention[];

/** Returns the positions of the verbs for "burn" that only say whether a lamp is on, and so don't report a fire. */
function findLampVerbs(
  words: readonly Word[],
  findNearby: FindNearbyMentions,
): Set<number> {
  const verbs = findBurnVerbs(words).map(({ first }) => first);
  if (verbs.length === 0) return new Set();
  const clauses = numberClauses(words);
  const unlitVerbs = new Set(findUnlitLampPhrases(words).map(({ first }) => first));
  const negatedVerbs = new Set(findNegatedBurning(words).map(({ first }) => first));
  const nonSubjects = new Set(findNonSubjectMarkers(words).map(({ last }) => last + 1));
  const impersonalWords = new Set(
    findImpersonalFirePhrases(words).flatMap(({ first, last }) => [first, last]),
  );
  const lamps = new Set(findLamps(words).map(({ first }) => first));
  const timePhrases = findBurningTimes(words).filter(
    ({ first }) => !words[first - 1]?.normalized,
  );
  const verbsWithTime = new Set(timePhrases.flatMap(({ first }) => [first, first + 1]));
  const hasCryForHelp = findCriesForHelp(words).length > 0;
  const isAboutLamp = (verb: number): boolean => {
    const nearbyMentions = findNearby(verb, SUBJECT_DISTANCE);
    if (hasCryForHelp || nearbyMentions.some(({ concept }) => FIRE_EVIDENCE.has(concept)))
      return false;
    if (negatedVerbs.has(verb) && !impersonalWords.has(verb))
      return nearbyMentions.some(({ first }) => lamps.has(first));
    const clauseMentions = nearbyMentions.filter(
      ({ first }) => clauses[first] === clauses[verb],
    );
    const hasNoSubject = clauseMentions.every(
      ({ concept, first }) =>
        first === verb || concept === "lamp" || !isObjectConcept(concept),
    );
    if (verbsWithTime.has(verb) && hasNoSubject)
      return (
        nearbyMentions.some(({ first }) => lamps.has(first) && !nonSubjects.has(first)) &&
        !nearbyMentions.some(
          ({ concept, first }) => FLAMMABLE.has(concept) && !nonSubjects.has(first),
        )
      );
    const isSubject = ({ first }: Mention): boolean =>
      impersonalWords.has(verb) || nonSubjects.has(first)
        ? first > verb && first <= verb + 2
        : true;
    return (
      clauseMentions.some((mention) => lamps.has(mention.first) && isSubject(mention)) &&
      !clauseMentions.some(
        (mention) => FLAMMABLE.has(mention.concept) && !nonSubjects.has(mention.first),
      )
    );
  };
  return new Set(verbs.filter((verb) => unlitVerbs.has(verb) || isAboutLamp(verb)));
}

/** Returns the positions of the verbs "smoking" whose subject is a thing, such as a socket, and not a person. */
function findSmokingThings(
  words: readonly Word[],
  findNearby: FindNearbyMentions,
): number[] {
  const verbs = findSmoking(words).map(({ last }) => last);
  if (verbs.length === 0) return [];
  const clauses = numberClauses(words);
  const nonSubjects = new Set(findNonSubjectMarkers(words).map(({ last }) => last + 1));
  return verbs.filter((verb) =>
    findNearby(verb, CONTEXT_DISTANCE).some(
      ({ concept, first }) =>
        THINGS_THAT_SMOKE.has(concept) &&
        first < verb &&
        clauses[first] === clauses[verb] &&
        !nonSubjects.has(first),
    ),
  );
}

/** Returns the positions of the verbs that say that a person has fallen. */
function findFallenPeople(
  words: readonly Word[],
  findNearby: FindNearbyMentions,
): number[] {
  const falls = findFalls(words);
  if (falls.length === 0) return [];
  const notFallenPositions = new Set(
    findNotFallenMarkers(words).map(({ last }) => last + 1),
  );
  const isPerson = (position: number): boolean =>
    findNearby(position, 1).some(
      ({ concept, last }) => concept === "person" && last === position,
    );
  const isSubject = (position: number): boolean => {
    const word = words[position]?.normalized ?? "";
    if (notFallenPositions.has(position)) return false;
    if (!THIRD_PERSON.has(word))
      return word === NAME_PLACEHOLDER || FIRST_PERSON.has(word) || isPerson(position);
    return (
      position === 0 ||
      findNearby(position, CONTEXT_DISTANCE).some(({ concept }) => concept === "person")
    );
  };
  return falls
    .filter(
      ({ first, last }) =>
        isSubject(first - 1) ||
        words[first]?.normalized === "bin" ||
        (first === last && isPerson(last + 1)),
    )
    .map(({ last }) => last);
}

export function disambiguateMentions(
  words: readonly Word[],
  mentions: readonly Mention[],
): Mention[] {
  const mentionsByWord = words.map((): Mention[] => []);
  for (const mention of mentions)
    if (!mention.requiredConcepts) mentionsByWord[mention.first]?.push(mention);
  const findNearby: FindNearbyMentions = (position, distance) =>
    mentionsByWord
      .slice(Math.max(0, position - distance), position + distance + 1)
      .flat();
  const lampVerbs = findLampVerbs(words, findNearby);
  const smokingVerbs = new Set(findSmokingThings(words, findNearby));
  const fallVerbs = new Set(findFallenPeople(words, findNearby));
  const fireWords = new Set(
    findBrandAsFire(words).flatMap(({ first, last }) => [first, last]),
  );
  // "Brand" also means a fire in a short title without an article, such as "Brand" or "Brand Mülltonne" (fire, rubbish
  // bin).
  const isTitle = (position: number): boolean =>
    position <= 2 &&
    !words[position - 1]?.normalized &&
    (!words[position + 1]?.normalized || findNearby(position + 1, 0).length > 0);
  const isFalseMatch = ({ concept, first }: Mention): boolean =>
    words[first]?.normalized === "brand"
      ? !fireWords.has(first) && !isTitle(first)
      : concept === "fall" && NOT_A_FALL.test(words[first]?.original ?? "");
  const idioms = new Map<number, (typeof IDIOMS)[number]>();
  for (const idiom of IDIOMS)
    for (const { first, last } of idiom.find(words))
      for (let position = first; position <= last; position++)
        idioms.set(position, idiom);
  const applyIdiom = (mention: Mention): Mention => {
    const idiom = idioms.get(mention.first);
    return idiom?.verbs.includes(mention.concept)
      ? { ...mention, concept: idiom.concept }
      : mention;
  };
  return mentions
    .filter((mention) => !isFalseMatch(mention))
    .map((mention) =>
      smokingVerbs.has(mention.first) ? { ...mention, concept: "smoke" } : mention,
    )
    .map((mention) =>
      fallVerbs.has(mention.first) ? { ...mention, concept: "fallen" } : mention,
    )
    .map(applyIdiom)
    .filter(
      ({ requiredConcepts, first }) =>
        !requiredConcepts ||
        findNearby(first, CONTEXT_DISTANCE).some(({ concept }) =>
          requiredConcepts.includes(concept),
        ),
    )
    .map((mention) =>
      lampVerbs.has(mention.first) ? { ...mention, concept: "lit" } : mention,
    );
}
