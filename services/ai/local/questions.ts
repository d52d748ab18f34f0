/** Recognises questions. They contain no information, so they can't be the source of an answer. */
import { clausesOf, phrase } from "./phrases.ts";
import { sentencesOf } from "./sentences.ts";

/** With a question mark, in any script. */
const MARKED = /[?？؟;⸮]['"’”»)\]\s\p{Extended_Pictographic}]*$/u;

const starts = (list: string): RegExp => new RegExp(`^[ ,]*${phrase(list)}(?= )`, "u");
const ASKING = starts(`
  does any* know | do any* know | does some* know | any* know* | who knows | please tell me | can any* tell | can some* tell
  could any* tell | could some* tell | i would like to know | i'd like to know | i want to know | i wonder | any idea | any news
  weiß jemand | weiß wer | weiß einer | kann mir jemand sagen | kann jemand sagen | kann mir einer sagen | ich möchte wissen
  ich würde gern* wissen | wer weiß | hat jemand eine ahnung | frage | gibt es neuigkeiten
  чи знає * | хто знає | хто-небудь знає | може хтось знає | хтось знає | підкажіть | скажіть | хочу знати | цікаво`);
/** Without a comma, because "When the pump fails, call us" is not a question. */
const WORDS = starts(`
  when | what | where | who | whom | whose | which | why | how | is there | are there | is it | is the | are the | does the | do we | will the | can i | can we
  wann | was | wo | wer | wem | wen | warum | wieso | weshalb | welche* | wie | wohin | woher | gibt es | ist der | ist die | ist das | kann man
  коли | що | де | хто | чому | навіщо | який | яка | яке | які | як | скільки | чи | куди | звідки`);
const COURTESY = starts(`
  hi | hello | hey | dear | thanks | thank you | many thanks | good morning | good evening | good day | best regards | kind regards
  hallo | liebe* | guten tag | guten morgen | guten abend | danke | vielen dank | viele grüße | liebe grüße | mit freundlichen grüßen | moin | servus
  привіт | вітаю | доброго дня | добрий день | доброго вечора | добрий вечір | доброго ранку | дякую | щиро дякую | шановні*`);

/** Also without a question mark. */
export function isQuestion(sentence: string): boolean {
  const { text } = clausesOf(sentence);
  if (MARKED.test(sentence) || ASKING.test(text)) return true;
  return (
    WORDS.test(text) &&
    !text
      .trim()
      .replace(/(?<! ,)(?: ,)+$/, "")
      .includes(" , ")
  );
}

export const isCourtesy = (sentence: string): boolean => {
  const { text } = clausesOf(sentence);
  return COURTESY.test(text) && text.length < 60;
};

/** The sentences that are not questions. */
export const statementsOf = (text: string): string[] =>
  sentencesOf(text).filter((sentence) => !isQuestion(sentence) && !isCourtesy(sentence));
export const questionsOf = (text: string): string[] =>
  sentencesOf(text).filter(isQuestion);

/** The text contains nothing but questions. */
export const onlyAsks = ({ title, text }: { title: string; text: string }): boolean =>
  statementsOf(text).length === 0 && (questionsOf(text).length > 0 || isQuestion(title));
