/** What kind of fact a question asks for, and whether a sentence tells one. A text without it is no answer. */
import { fold } from "#shared/text/fold";
import { clausesOf } from "./phrases.ts";

export interface Wanted {
  isIn: (sentence: string) => boolean;
  /** The word does nothing but ask for such a fact. */
  isAskedBy: (word: string) => boolean;
}

/** @param list phrases separated by `|` or lines; `*` at an end stands for any letters */
function anyOf(list: string): (text: string) => boolean {
  const parts = fold(list)
    .replaceAll("'", "")
    .split(/[|\n]/)
    .map((one) => ` ${one.trim()} `.replace(" *", "").replace("* ", ""));
  return (raw) => {
    const { text } = clausesOf(raw);
    return parts.some((part) => text.includes(part));
  };
}

const hasMoneyWord =
  anyOf(`euro* | eur | cent* | pound* | dollar* | chf | franken | free | kostenlos* | gratis | kostenfrei*
  грн | грив* | євро | безкоштовн* | безплатн*`);
const hasTimeWord =
  anyOf(`*day | *days | week* | month* | daily | tomorrow | tonight | noon | midnight | hour* | morning* | evening*
  january | february | march | april | june | july | august | september | october | november | december
  *tag | *tags | *tage | *tagen | mittwoch* | *woche | *wochen | monat* | täglich | heute | morgen* | *abend | *abends | stunde*
  januar | februar | märz | mai | juni | juli | oktober | dezember
  *понеділ* | *вівтор* | серед* | щосереди | *четвер* | *п'ятниц* | *субот* | *неділ* | тиж* | місяц* | щодня | завтра | сьогодні | цілодобово
  січн* | лют* | берез* | квітн* | травн* | червн* | липн* | серпн* | вересн* | жовтн* | листопад* | грудн*`);

const hasNumberWord =
  anyOf(`one | two | three | four | five | six | seven | eight | nine | ten
  zwei | drei | vier | fünf | sechs | sieben | acht | neun | zehn | два | дві | три | чотири | п'ять | шість`);

/** The first that the question asks for counts. */
const KINDS: readonly (Wanted & { isAsked: (question: string) => boolean })[] = [
  {
    isAsked:
      anyOf(`how much is | how much are | how much for | cost | costs | price | how expensive
      kostet | was kosten | wie teuer | preis | коштує | коштують | ціна | вартість`),
    isIn: (sentence) => /\p{Sc}/u.test(sentence) || hasMoneyWord(sentence),
    isAskedBy: anyOf(
      "much | cost* | price | expensive | kost* | teuer | preis | кошту* | ціна | вартість",
    ),
  },
  {
    isAsked: anyOf(
      `phone number | telephone number | telefonnummer | rufnummer | номер телефону | який телефон`,
    ),
    isIn: (sentence) => /\d(?:[ ()/-]{0,2}\d){5}/.test(sentence),
    isAskedBy: anyOf("*phone | number | telefon* | *nummer | номер | телефон*"),
  },
  {
    isAsked:
      anyOf(`when | what time | what day | which day | how long | how often | since | until
      wann | wie lang* | wie oft | коли | котрої | котрій | якого числа | як довго | як часто`),
    isIn: (sentence) => /\d/.test(sentence) || hasTimeWord(sentence),
    isAskedBy: anyOf("time | day | long | take | lang* | dauer* | числа | довго"),
  },
  {
    isAsked: anyOf(
      `how many | how big | how large | how high | how deep | wie viele | wie groß | wie hoch | wie tief`,
    ),
    isIn: (sentence) => /\d/.test(sentence) || hasNumberWord(sentence),
    isAskedBy: () => false,
  },
];

/** Verbs that a question needs for its grammar. A text answers it without them, unlike "repair" or "switch off". */
export const isLight = anyOf(`get | come | coming | stay | help* | work* | go | happen*
  find* | bekomm* | krieg* | komm* | bleib* | hilft | passier*
  знайти | взяти | отримати | прийти | прийде | працю*`);

export const wantedBy = (question: string): Wanted | undefined =>
  KINDS.find(({ isAsked }) => isAsked(question));
