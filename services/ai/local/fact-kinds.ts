/**
 * Recognises whether a question asks for a price, a phone number, a time or a quantity, and whether a sentence contains
 * such a fact. A text that lacks the requested fact is not quoted as the answer.
 */
import { fold } from "#shared/text/fold";
import { toNormalisedText } from "./phrases.ts";

export interface FactKind {
  occursIn: (sentence: string) => boolean;
  /**
   * Returns whether a word of the question only asks for this kind of fact, as "cost" asks for a price. The answer need
   * not contain such a word.
   */
  isQuestionWord: (word: string) => boolean;
}

/**
 * Returns a function that tests whether a text contains any of the phrases.
 * @param list the phrases, separated by `|` or line breaks. A `*` at the start or end of a phrase stands for any
 * letters.
 */
function createMatcher(list: string): (text: string) => boolean {
  const parts = fold(list)
    .replaceAll("'", "")
    .split(/[|\n]/)
    .map((phrase) => ` ${phrase.trim()} `.replace(" *", "").replace("* ", ""));
  return (raw) => {
    const { text } = toNormalisedText(raw);
    return parts.some((part) => text.includes(part));
  };
}

const hasMoneyWord =
  createMatcher(`euro* | eur | cent* | pound* | dollar* | chf | franken | free | kostenlos* | gratis | kostenfrei*
  грн | грив* | євро | безкоштовн* | безплатн*`);
const hasTimeWord =
  createMatcher(`*day | *days | week* | month* | daily | tomorrow | tonight | noon | midnight | hour* | morning* | evening*
  january | february | march | april | june | july | august | september | october | november | december
  *tag | *tags | *tage | *tagen | mittwoch* | *woche | *wochen | monat* | täglich | heute | morgen* | *abend | *abends | stunde*
  januar | februar | märz | mai | juni | juli | oktober | dezember
  *понеділ* | *вівтор* | серед* | щосереди | *четвер* | *п'ятниц* | *субот* | *неділ* | тиж* | місяц* | щодня | завтра | сьогодні | цілодобово
  січн* | лют* | берез* | квітн* | травн* | червн* | липн* | серпн* | вересн* | жовтн* | листопад* | грудн*`);

const hasNumberWord =
  createMatcher(`one | two | three | four | five | six | seven | eight | nine | ten
  zwei | drei | vier | fünf | sechs | sieben | acht | neun | zehn | два | дві | три | чотири | п'ять | шість`);

/**
 * The kinds of fact that a question can ask for: a price, a phone number, a time and a quantity. If a question matches
 * several kinds, the first is used.
 */
const FACT_KINDS: readonly (FactKind & { isAsked: (question: string) => boolean })[] = [
  {
    isAsked:
      createMatcher(`how much is | how much are | how much for | cost | costs | price | how expensive
      kostet | was kosten | wie teuer | preis | коштує | коштують | ціна | вартість`),
    occursIn: (sentence) => /\p{Sc}/u.test(sentence) || hasMoneyWord(sentence),
    isQuestionWord: createMatcher(
      "much | cost* | price | expensive | kost* | teuer | preis | кошту* | ціна | вартість",
    ),
  },
  {
    isAsked: createMatcher(
      `phone number | telephone number | telefonnummer | rufnummer | номер телефону | який телефон`,
    ),
    occursIn: (sentence) => /\d(?:[ ()/-]{0,2}\d){5}/.test(sentence),
    isQuestionWord: createMatcher(
      "*phone | number | telefon* | *nummer | номер | телефон*",
    ),
  },
  {
    isAsked:
      createMatcher(`when | what time | what day | which day | how long | how often | since | until
      wann | wie lang* | wie oft | коли | котрої | котрій | якого числа | як довго | як часто`),
    occursIn: (sentence) => /\d/.test(sentence) || hasTimeWord(sentence),
    isQuestionWord: createMatcher(
      "time | day | long | take | lang* | dauer* | числа | довго",
    ),
  },
  {
    isAsked: createMatcher(
      `how many | how big | how large | how high | how deep | wie viele | wie groß | wie hoch | wie tief`,
    ),
    occursIn: (sentence) => /\d/.test(sentence) || hasNumberWord(sentence),
    isQuestionWord: () => false,
  },
];

/**
 * Returns whether a word is a verb that a question needs only for its grammar, such as "get" in "Where do I get a
 * key?". An answer need not contain such a verb, unlike a meaningful verb such as "repair".
 */
export const isFillerVerb =
  createMatcher(`get | come | coming | stay | help* | work* | go | happen*
  find* | bekomm* | krieg* | komm* | bleib* | hilft | passier*
  знайти | взяти | отримати | прийти | прийде | працю*`);

export const findFactKind = (question: string): FactKind | undefined =>
  FACT_KINDS.find(({ isAsked }) => isAsked(question));
