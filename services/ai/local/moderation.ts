/**
 * Word lists that also recognise disguised spelling. English uses the library obscenity (look-alike letters, leet
 * speak, repeated letters); German and Ukrainian, for which it has no lists, use our own.
 */
import {
  DataSet,
  englishDataset,
  englishRecommendedTransformers,
  parseRawPattern,
  RegExpMatcher,
} from "obscenity";
import { visible } from "#shared/text/fold";
import type { Moderation } from "../provider.ts";

/** Threats, which the library's list of profanities does not cover. `|` marks the edge of a word. */
const THREATS = [
  "i will kill you",
  "i will hurt you",
  "kill yourself",
  "|kys|",
  "burn your house",
  "beat you up",
];

const threats = new DataSet<{ originalWord: string }>();
for (const phrase of THREATS)
  threats.addPhrase((built) =>
    built.setMetadata({ originalWord: phrase }).addPattern(parseRawPattern(phrase)),
  );

const english: Readonly<Record<string, RegExpMatcher>> = {
  profanity: new RegExpMatcher({
    ...englishDataset.build(),
    ...englishRecommendedTransformers,
  }),
  threat: new RegExpMatcher({ ...threats.build(), ...englishRecommendedTransformers }),
};

/** Compared without diacritics, leet digits and repeated letters. They are prefixes, so inflections match too. */
const OTHERS: Readonly<Record<string, readonly string[]>> = {
  profanity: [
    "arschloch",
    "hurensohn",
    "fotze",
    "wichser",
    "schlampe",
    "missgeburt",
    "drecksau",
    "хуй",
    "хуе",
    "пизд",
    "бляд",
    "блят",
    "їбан",
    "єбан",
    "ебан",
    "мудак",
    "підарас",
    "сука",
  ],
  threat: [
    "ich bring dich um",
    "ich tote dich",
    "ich schlag dich",
    "ich mach dich fertig",
    "ich zund dein",
    "вб ю тебе",
    "я тебе вб",
    "спалю твою",
    "заріжу тебе",
  ],
};

const LEET: Readonly<Record<string, string>> = {
  "0": "o",
  "1": "i",
  "3": "e",
  "4": "a",
  "5": "s",
  "@": "a",
  $: "s",
};

const plain = (text: string): string =>
  text
    .normalize("NFD")
    // The breves of й and ї belong to the letters.
    .replace(/(?<![иі])\p{M}/gu, "")
    .normalize("NFC")
    .toLowerCase()
    .replace(/[01345@$]/g, (sign) => LEET[sign] ?? sign)
    .replace(/[^\p{L}]+/gu, " ")
    .replace(/(\p{L})\1+/gu, "$1");

const others = Object.fromEntries(
  Object.entries(OTHERS).map(([category, words]) => [
    category,
    words.map((word) => ` ${plain(word)}`),
  ]),
);

const hitsIn = (category: string, text: string): number => {
  const own = ` ${plain(text)}`;
  const foreign = (others[category] ?? []).filter((word) => own.includes(word)).length;
  return (english[category] as RegExpMatcher).getAllMatches(text).length + foreign;
};

const LINK = /\bhttps?:\/\/|\bwww\./gi;
const LURE =
  /\b(earn|make) (money|cash|\$?\d+)|\bcrypto\b|\bbitcoin\b|\bcasino\b|\bguaranteed (profit|income)|\bclick here\b|\bfree gift\b/gi;

/** A single link is acceptable. Several, or one with an enticement, are an advertisement. */
function spamIn(text: string): number {
  const [links, lures] = [
    (text.match(LINK) ?? []).length,
    (text.match(LURE) ?? []).length,
  ];
  return Math.min(1, 0.15 * links + 0.25 * lures + (links > 0 && lures > 0 ? 0.2 : 0));
}

/** Score for 1, 2, 3 ... matches. */
const scoreOf = (hits: number): number =>
  hits === 0 ? 0 : Math.min(1, 0.5 + 0.2 * hits);
const FLAGGED_FROM = 0.5;

export function moderate(written: string): Moderation {
  const text = visible(written);
  return verdictOf({
    profanity: scoreOf(hitsIn("profanity", text)),
    threat: scoreOf(hitsIn("threat", text)),
    spam: spamIn(text),
  });
}

export function verdictOf(scores: Record<string, number>): Moderation {
  const categories = Object.keys(scores).filter(
    (category) => (scores[category] ?? 0) >= FLAGGED_FROM,
  );
  return { flagged: categories.length > 0, categories, scores };
}
