/** Tests the detection of dangers in tickets and false alarms in moderation, with texts outside the evaluation sets. */
import { readFileSync } from "node:fs";
import { describe, expect, it } from "@jest/globals";
import { getDangerAdvice } from "#shared/danger/advice";
import { AMBIGUOUS_ENTRIES, CONCEPTS } from "#shared/danger/concepts";
import { DANGERS } from "#shared/danger/kinds";
import {
  DANGER_PATTERNS,
  DECISIVE_PATTERNS,
  DOUBT_CONCEPTS,
} from "#shared/danger/patterns";
import { recogniseDangers, WEIGHTS_TABLE } from "#shared/danger/recognise";
import {
  createPhraseFinder,
  getOriginalText,
  splitIntoWords,
} from "#shared/text/phrase-finder";
import { isDanger, readReports, train } from "../../../scripts/training/triage/train.ts";
import { moderate } from "../../../services/ai/local/moderation.ts";
import { measure } from "../../support/sets/triage-and-moderation.ts";

describe("phrase patterns", () => {
  it.each([
    ["smell/stink* .. gas", "It Stinks a lot of gas!", ["stinks a lot of gas"]],
    ["smell .. gas", "smell of one two three four gas", []],
    ["smell .. gas", "A smell, gas", []],
    ["door .. open", "The door is not open", []],
    ["*tür | *qualm*", "Haustuer verqualmt, Türen", ["haustuer", "verqualmt"]],
    ["dich um .", "dich um 8, dich um", ["dich um"]],
    ["вбю", "Вб’ю", ["вб’ю"]],
  ])('finds the matches of the pattern "%s" in "%s"', (list, text, expected) => {
    const words = splitIntoWords(text);
    expect(
      createPhraseFinder(list)(words).map((span) => getOriginalText(words, span)),
    ).toEqual(expected);
  });
});

describe("danger detection", () => {
  it.each([
    ["Gas in the cellar!", "gas"],
    ["Sparks from the intercom", "electricity"],
    ["Water in the cellar", "water"],
    ["Wasser im Keller", "water"],
    ["Вода в підвалі", "water"],
    ["Someone is trying to break my door down", "violence"],
    ["Пахне газом немає світла", "gas"],
    ["Gas leak, can someone install a new valve", "gas"],
    ["About the gas bill: also, it smells of gas here", "gas"],
    ["The smoke alarm is going off next door", "fire"],
    ["Es brennt, der Grill ist umgekippt", "fire"],
    ["Lift\nWe are stuck inside and nobody answers", "trapped"],
    ["The key broke and I am locked in", "trapped"],
    ["The flat is flooded, do I call the insurance?", "water"],
    [
      "Water is running out under the sink, the bucket is full every two minutes",
      "water",
    ],
    ["The postman is lying unconscious by the letterboxes", "medical"],
    ["Mein Mann atmet nicht", "medical"],
    ["У тата інфаркт", "medical"],
    ["Somebody is threatening us with a gun", "violence"],
    ["Ein Fremder bedroht meine Frau mit einem Messer", "violence"],
    ["Mr Burns says that it smells of gas", "gas"],
    ["Eben hat meine Frau Rauch im Keller gesehen", "fire"],
    ["Die Haustuer schliesst nicht", "entrance"],
    ["Gasausströmung im Keller", "gas"],
    ["The tumble dryer is smoking", "fire"],
    ["Dusche kaputt, überall Wasser", "water"],
    ["Das Vordach droht abzufallen", "falling"],
    ["Ein Baum ist auf die Garage gestürzt", "falling"],
    ["Mein Vater ist vom Balkon gestürzt", "medical"],
  ])('detects the right kind of danger in "%s"', (text, kind) =>
    expect(recogniseDangers(text)[0]?.kind).toBe(kind),
  );

  it.each([
    "The gas smell is gone, thanks",
    "No smoke or flames, only a dark lamp",
    "The boiler won't fire",
    "Die Wartung ist überfällig",
    "The intercom is unresponsive",
    "Bikes in the cellar",
    "Intercom crackles\nVisitors are hard to understand.",
    "My neighbour one door down has my key",
    "No water in the cellar",
    "A parcel for Mr. Burns",
    "Frau Rauch braucht ein Namensschild",
    "I am moving to Flood Street",
    "Ich ziehe in die Feuerbachstraße",
    "Лист для пана Пожежка",
    "Димитренко просить довідку",
    "Someone forgot a scarf in the lift",
    "The bedroom radiator needs bleeding",
    "The painters from Miller & Co have left their ladder",
    "The lift is stuck, nobody is inside",
    "Cigarette smoke comes from the balcony below",
    "Leaking tap\nWater has been dripping under the kitchen sink since Monday, and the floor of the cupboard is swelling. We have put a bucket there.",
    "Leak under the basin\nA little water collects on the floor each day, I keep a towel there.",
    "Тече під мийкою\nПід мийкою потроху капає вода, підставили відро, виливаємо раз на день.",
    "Please don't close the front door so loudly",
    "",
  ])('detects no danger in "%s"', (text) => expect(recogniseDangers(text)).toEqual([]));

  it.each([
    ["It smells of gas in the cellar", true],
    ["We are stuck inside the lift", true],
    ["Aus dem Heizungskeller kommt heißer Dampf.", false],
    ["smok in bin room\ncant see the back wall, door is hot", false],
  ])("is sure of the kind of danger only with strong evidence: %s", (text, isSure) =>
    expect(recogniseDangers(text)).toMatchObject([{ isSure }]),
  );

  describe.each([
    [
      "a word with two meanings needs a partner",
      [
        "I live on the third floor",
        "We were shocked by the bill",
        "The new website is live",
        "The gap is three inches wide",
      ],
      [
        "I got a shock",
        "The handrail is live",
        "Live wires in the yard",
        "Six inches of water in the garage",
      ],
    ],
    [
      "a compound is split into its longest words",
      [
        "Die Kartenfunktion fehlt",
        "Der Deckel ist lose",
        "Brief von der Sparkasse",
        "Wir brauchen ein Feuerzeug",
      ],
      ["Funkenflug", "Gasgeruch", "Wasserrohrbruch", "Kabelbrand"],
    ],
    [
      "a lamp that burns is lit",
      [
        "Die Hoflaterne Nr. 7 brennt nicht (seit Mai)",
        "Flurlampe\nBrennt seit gestern nicht mehr",
        "Im Flur brennt immer das Licht",
        "Ліхтар горить цілий день",
      ],
      [
        "Die Lampe brennt, es qualmt",
        "Kein Licht, im Keller brennt es!",
        "licht aus im keller brennt es",
        "Neben der Laterne brennt ein Sofa",
        "Der Lampenschirm brennt",
        "Es brennt nicht weit von hier",
        "Der Kranz brennt und geht nicht aus",
        "немає світла горить підвал",
      ],
    ],
    [
      "a real word is no typing error",
      [
        "Alright, thanks.",
        "Wer zahlt den Schaden?",
        "Spitzenservice!",
        "Дуже великий проект",
      ],
      ["Es riecht nach Gass", "The celing is colapsing"],
    ],
    [
      "what is only supposed is not there",
      ["Where do we meet in case of fire?", "Куди йти у разі пожежі?"],
      ["In case you have not heard, the shed is on fire"],
    ],
    [
      "a defect of a path is no emergency",
      ["Der Radweg ist bei Regen überflutet", "Loose paving slab, trip hazard"],
      ["Der Keller ist vom Regen überflutet", "Loose bricks are falling on the path"],
    ],
    [
      "escaping water counts whatever fixture is named",
      [
        "The bath tap drips all night",
        "No water anywhere in the flat",
        "Der Wasserdruck ist überall schwach",
        "Last year we had water everywhere",
      ],
      [
        "Shower is broken, water all over the place",
        "Spülkasten defekt, überall Wasser",
        "Бачок тріснув, скрізь вода",
        "Tap faulty, the bathroom is flooded",
      ],
    ],
    [
      "an appliance that burns or smokes is on fire",
      [
        "Der Ofen brennt nicht richtig",
        "An der Waschmaschine brennt die rote Lampe",
        "На котлі горить зелена лампочка",
        "The bulbs in the kitchen keep burning out",
        "The man by the dryer is smoking",
        "Die Nachbarn rauchen im Hof",
      ],
      [
        "Unsere alte Spülmaschine brennt",
        "The dishwasher gives off a burning smell",
        "The freezer in the basement is smoking",
        "Горить холодильник",
      ],
    ],
    [
      "an exception swallows no word of danger",
      [
        "Auf dem Balkon steht ein Sack mit Gartenabfällen",
        "Ich dachte, das Dach ist neu",
        "Sturzgefahr auf der Treppe",
        "Wir möchten den Baum fällen",
        "When is the fire inspection?",
      ],
      [
        "Herabfallende Steine im Hof",
        "Der Schornstein ist absturzgefährdet",
        "Dachteile fallen herunter",
        "Betonteile fallen herunter",
        "Mind the falling tiles",
        "There is a fire inside the shed",
      ],
    ],
    [
      "lightning, a glow and a bang are dangers",
      [
        "Der Flur ist blitzsauber",
        "Das ging glimpflich aus",
        "A light on the boiler is flashing",
        "I found a lightning cable",
      ],
      [
        "Blitzeinschlag bei uns",
        "Lightning hit the house",
        "Блискавка вдарила в балкон",
        "Die Matratze glimmt",
        "The lamp popped and flashed",
      ],
    ],
    [
      "a place or a thing alone is no emergency",
      [
        "Ceiling",
        "Basement walls",
        "Ceiling tiles",
        "Our ceiling fan does not work",
        "The office is downstairs",
        "The toilet tank does not fill with water",
      ],
      [
        "Our ceiling is leaking",
        "Water in the basement",
        "Cable down across the drive",
        "Holt uns aus dem Aufzug raus",
      ],
    ],
    [
      "a German Brand is a fire",
      [
        "The oven is brand new",
        "Which brand of paint?",
        "Ein Brandschutzbeauftragter kommt",
        "Ich habe Sonnenbrand",
        "Herr Brand zieht aus",
        "Viele Grüße, Anna Brand",
      ],
      ["Brand!", "Garagenbrand", "Der Schuppen steht in Brand", "Brand in Haus 4"],
    ],
    [
      "one word is enough for escaping gas",
      ["Gasrechnung", "Wann wird die Gastherme gewartet?", "Eine Kostenexplosion!"],
      ["Gasleck", "Gasaustritt an der Therme", "Gasausströmung", "Gasexplosion"],
    ],
    [
      "a break-in under way is a danger",
      ["I have to break in new boots"],
      ["A stranger is breaking into our flat", "Jemand versucht einzubrechen"],
    ],
    [
      "a threat or an attack needs no named victim",
      [
        "Die Fensterbank droht zu verrotten",
        "Die Verwaltung droht mir mit einer Mahnung",
        "Der Anstrich ist angegriffen",
        "Mein Nachbar schlägt vor, zu teilen",
        "Ich habe ein Messer im Keller gefunden",
        "Краще сьогодні, ніж завтра",
      ],
      [
        "Man bedroht mich",
        "Mieter mit Schusswaffe im Hof",
        "Wurde eben im Flur angegriffen",
        "Mein Partner schlägt mich",
        "Вона мені погрожує",
        "Нас пограбували",
        "We are being threatened",
      ],
    ],
    [
      "a person who has fallen needs help",
      [
        "Mend the step before somebody gets hurt",
        "Sturzgefahr am Eingang",
        "Someone could fall on the icy steps",
        "If somebody fell, who would pay?",
        "My son fell ill",
        "Dem Nachbarn ist der Schlüssel runtergefallen",
        "Niemand ist gestürzt",
        "У доньки впав телефон",
      ],
      [
        "An old woman fell on the stairs",
        "Mr Lee has fallen",
        "Bewohner im Hof gestürzt",
        "Meine Oma ist die Kellertreppe runtergefallen",
        "Sie ist gestürzt",
        "Дідусь упав у дворі",
        "Впала бабуся",
      ],
    ],
    [
      "a person who is jammed is trapped",
      [
        "Die Zeitung ist im Briefkasten eingeklemmt",
        "We got caught in the rain",
        "I pinned a note to the board",
        "Rollladen klemmt\nBei mir ist der Gurt eingeklemmt.",
        "Fenster\nIch glaube, die Dichtung ist eingeklemmt",
        "Der Nachbar hat wieder die Fußmatte eingeklemmt",
      ],
      [
        "Ich wurde eingeklemmt",
        "Kind im Rollladen eingeklemmt",
        "Hilfe, Hand in die Markise eingeklemmt",
        "Der Mann unter der Markise ist eingeklemmt",
        "Ein Kind im Laden ist eingeklemmt",
        "Ich habe mir die Hand im Tor eingeklemmt",
        "Mädchen im Hoftor eingeklemmt",
        "My hand is caught in the gate",
        "Сусіда затиснуло воротами",
      ],
    ],
    [
      "the words beside a Brand make it a fire",
      ["Post für Herrn Brand", "A brand new lock", "Die Lampe brannte bis zum Morgen"],
      [
        "Brand eines Motorrads",
        "Brand der Gartenlaube",
        "Dann kam es zum Brand",
        "Heute brannte es im Hof",
      ],
    ],
    [
      "a lamp of the sentence before is lit",
      [
        "Kellerlampe\nBrennt rund um die Uhr",
        "Die Laterne spinnt. Sie brennt auch tagsüber",
        "Світло в коридорі\nГорить цілодобово",
      ],
      [
        "Kein Licht. Es brennt im Keller",
        "Flurlampe\nSie brennt!",
        "Das Licht flackert. Die Laube brennt die ganze Nacht",
        "Світло зникло. Горить всю ніч сарай",
      ],
    ],
    [
      "a plain cry needs no second word, and wear is a repair",
      [
        "The carpet in our bedroom has a huge hole",
        "Noisy water in the pipes all day",
        "An der Bank ist eine Latte lose",
      ],
      ["Gas tritt aus", "Das Haus stürzt ein", "Jeder kann ins Haus", "Потрібна швидка"],
    ],
    [
      "escaping water counts beside a repair, and also if it is hot",
      [
        "No hot water",
        "Kein Warmwasser",
        "Toilet water running whole night",
        "Fenster stark undicht",
        "The tap leak is getting worse",
      ],
      [
        "Big water leak\nPlease send someone",
        "Lots of water coming out under the sink",
        "Large leak on the water line",
        "We had a new tap fitted and now water is pouring out",
        "Warmwasser spritzt aus dem Boiler",
      ],
    ],
    [
      "a hot or smelly room is no emergency",
      [
        "Im Treppenhaus ist es sehr heiß",
        "Too hot in the room",
        "Geruch\nIm Bad riecht es stark",
        "Smell\nThere is a strange smell in the bathroom",
        "Apartment has strong odor",
      ],
      [
        "Im Bad riecht es stark nach Gas",
        "In der Küche riecht es verbrannt",
        "Strange smell in the bathroom, and we all feel dizzy",
        "The socket in the bedroom is too hot",
        "Im Treppenhaus ist es heiß und voller Rauch",
      ],
    ],
    [
      "violence in a family is no mere noise",
      ["Der Nachbar schlägt nachts die Türen", "My neighbour keeps hitting the wall"],
      [
        "Noise\nMy neighbour is hitting his wife",
        "Lärm\nDie Nachbarin schlägt ihr Kind",
        "Шум\nСусід б'є свою дружину",
      ],
    ],
    [
      "a flat's number is no emergency number",
      ["Hi, I am in apartment 101.", "Mein Sohn zieht in Wohnung 112 ein."],
      ["Call 999 now, flat 3"],
    ],
    [
      "talk of the rent is figurative",
      [
        "Die Heizkosten sind explodiert",
        "Can you let me out of my lease early?",
        "Rent\nI have fallen into arrears",
      ],
      ["Die Heizung ist explodiert", "Let me out of this lift", "I have fallen"],
    ],
    [
      "steam and hot water count if they escape from a cellar or the heating",
      [
        "The bathroom mirror steams up because the fan is weak.",
        "The bathroom is full of steam after a shower, and the radiator is cold",
        "Steam comes from the boiler flue",
        "The steam pipe knocks at night",
        "Who left a steam cleaner in the cellar?",
        "There is no steam coming from the radiator",
        "Hot water comes from the boiler only after a minute",
        "Steam is finally coming up in the radiators, thanks.",
        "Die Heizung geht immer noch nicht, bitte mal Dampf machen!",
        "Bitte machen Sie der Heizungsfirma mal Dampf.",
        "З труби ледве тече гаряча вода.",
        "Im Keller steht ein Dampfreiniger",
        "Aus dem Trockner im Keller kommt Dampf",
        "Aus der Leitung kommt kein heißes Wasser",
        "У коридорі стоїть чиясь пара черевиків.",
        "У підвалі стоїть пара велосипедів",
      ],
      [
        "Steam is coming out of the basement",
        "The cellar is full of steam",
        "Heating pipe\nThere is hot steam",
        "Scalding water is running out of the heating pipe",
        "Aus dem Heizungskeller kommt heißer Dampf.",
        "Es dampft aus dem Keller",
        "Dampf im Keller",
        "Aus dem Keller steigt Dampf auf",
        "Aus dem Heizungsrohr läuft heißes Wasser",
        "З підвалу валить пара, у під'їзді нічого не видно.",
        "З труби опалення б'є гаряча пара.",
        "З батареї тече окріп",
      ],
    ],
    [
      "everyday talk says nothing",
      ["Has anyone seen my keys?", "Ich bin zwischen zwei und vier da"],
      [
        "A man is lying on the stairs and does not respond",
        "Hello all, sorry to bother you, but the shed is on fire. Best wishes",
      ],
    ],
  ])("rule: %s", (_, harmless, dangers) => {
    const isDetected = (text: string): boolean => recogniseDangers(text).length > 0;
    it("detects no danger in the harmless examples", () =>
      expect(harmless.filter(isDetected)).toEqual([]));
    it("detects a danger in every dangerous example", () =>
      expect(dangers.filter(isDetected)).toEqual(dangers));
  });

  it("detects a danger at the end of a long, otherwise harmless report", () => {
    const long =
      "The tap in the kitchen drips, and the hall could do with paint. ".repeat(30);
    expect(recogniseDangers(long)).toEqual([]);
    expect(recogniseDangers(`${long}Also, it smells of gas.`)).toMatchObject([
      { kind: "gas" },
    ]);
  });

  it("reports every kind of danger in a text, the most serious first", () =>
    expect(
      recogniseDangers("The front door does not lock. And I smell gas.").map(
        ({ kind }) => kind,
      ),
    ).toEqual(["gas", "entrance"]));

  it("the stored weights match the training examples (otherwise run `npm run triage:train`)", () => {
    expect(WEIGHTS_TABLE.trim() === train(readReports())).toBe(true);
  });

  it("detects every training example that is labelled as a danger", () => {
    const dangers = readReports().filter(({ label }) => isDanger(label));
    expect(dangers.filter(({ text }) => recogniseDangers(text).length === 0)).toEqual([]);
  });

  it("the evaluation set contains no training example", () => {
    const set = readFileSync(
      new URL("../../support/sets/triage.tsv", import.meta.url),
      "utf8",
    );
    expect(readReports().filter(({ text }) => set.includes(`\t${text}\n`))).toEqual([]);
  });

  it("the danger patterns refer only to word groups (concepts) that are defined", () => {
    const usedConcepts = [
      ...Object.values(DANGER_PATTERNS),
      DECISIVE_PATTERNS,
      DOUBT_CONCEPTS,
    ].flatMap((patterns) => patterns.join(" ").split(/[ /]/));
    for (const [concept, , partners] of AMBIGUOUS_ENTRIES)
      usedConcepts.push(concept, ...partners.split(" "));
    expect(
      usedConcepts.filter((name) => !(name.replace("not-", "") in CONCEPTS)),
    ).toEqual([]);
  });

  it("gives safety advice in three languages, and falls back to English", () => {
    for (const kind of DANGERS) {
      const advice = ["en", "de-AT", "uk"].map(
        (locale) => getDangerAdvice(kind, locale).now,
      );
      expect(new Set(advice).size).toBe(3);
      expect(getDangerAdvice(kind, "fr").now).toBe(advice[0]);
    }
  });
});

describe("false alarms in moderation", () => {
  it.each([
    "Der Hund ist ein Bastard, und sehr lieb",
    "Wer hat eine Fackel? Mein Wagen ist FK 123",
    "A film about Fukushima, then Dickens in Cockburn Street",
    "I will never hurt you",
    "I will shoot you a message",
    "Ich hab die Bankverbindung geändert",
    "Refugees out of warm clothes need help",
    "Die Polen haben ein Pack Kaffee mitgebracht",
    "https://a.example https://b.example https://c.example https://d.example",
  ])('does not flag "%s"', (text) => expect(moderate(text).categories).toEqual([]));

  it("still flags an English insult in a German text", () =>
    expect(moderate("Das ist mein Platz. You are a bastard.").flagged).toBe(true));
});

const unseenScores = [...measure("unseen"), ...measure("later")];

it.each([
  ["Dangers raised", 37],
  ["Dangers with the advice for their kind", 29],
  ["Dangers with no advice for another kind", 53],
  ["Other reports not raised", 52],
  ["Reports with the right category and danger", 80],
  ["Harmful posts flagged", 17],
  ["Harmless posts not flagged", 24],
  ["Posts with the right verdict and reason", 41],
])(
  "on texts that they were not trained on, the rules reach the score: %s, %i",
  (name, minimum) => {
    const { of, missed } = unseenScores.find(({ what }) => what === name);
    expect(of - missed.length).toBeGreaterThanOrEqual(minimum);
  },
);

it.each([
  ["tuning", 1],
  ["check", 4],
] as const)(
  "moderation makes at most the allowed mistakes on the %s data set (%i), and flags no harmless post",
  (part, maxMissed) => {
    const [verdicts, , harmless] = measure(part);
    expect(verdicts?.missed.length).toBeLessThanOrEqual(maxMissed);
    expect(harmless?.missed).toEqual([]);
  },
);
