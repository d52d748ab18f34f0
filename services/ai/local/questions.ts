/**
 * Recognises questions in a text. A question contains no information, so it must not be quoted as the answer to a
 * user's question.
 */
import { toNormalisedText, toPhrasePattern } from "./phrases.ts";
import { splitSentences } from "./sentences.ts";

/** Matches a question mark of any script at the end of a sentence. Closing quotes, brackets and emojis may follow it. */
const FINAL_QUESTION_MARK = /[?？؟;⸮]['"’”»)\]\s\p{Extended_Pictographic}]*$/u;

const toPrefixRegExp = (list: string): RegExp =>
  new RegExp(`^[ ,]*${toPhrasePattern(list)}(?= )`, "u");
const INQUIRY_START = toPrefixRegExp(`
  does any* know | do any* know | does some* know | any* know* | who knows | please tell me | can any* tell | can some* tell
  could any* tell | could some* tell | i would like to know | i'd like to know | i want to know | i wonder | any idea | any news
  weiß jemand | weiß wer | weiß einer | kann mir jemand sagen | kann jemand sagen | kann mir einer sagen | ich möchte wissen
  ich würde gern* wissen | wer weiß | hat jemand eine ahnung | frage | gibt es neuigkeiten
  чи знає * | хто знає | хто-небудь знає | може хтось знає | хтось знає | підкажіть | скажіть | хочу знати | цікаво`);
/**
 * Matches a sentence that begins with a question word. Such a sentence counts as a question only if it has no comma,
 * because "When the pump fails, call us" is not a question.
 */
const QUESTION_WORD_START = toPrefixRegExp(`
  when | what | where | who | whom | whose | which | why | how | is there | are there | is it | is the | are the | does the | do we | will the | can i | can we
  wann | was | wo | wer | wem | wen | warum | wieso | weshalb | welche* | wie | wohin | woher | gibt es | ist der | ist die | ist das | kann man
  коли | що | де | хто | чому | навіщо | який | яка | яке | які | як | скільки | чи | куди | звідки`);
const COURTESY_START = toPrefixRegExp(`
  hi | hello | hey | dear | thanks | thank you | many thanks | good morning | good evening | good day | best regards | kind regards
  hallo | liebe* | guten tag | guten morgen | guten abend | danke | vielen dank | viele grüße | liebe grüße | mit freundlichen grüßen | moin | servus
  привіт | вітаю | доброго дня | добрий день | доброго вечора | добрий вечір | доброго ранку | дякую | щиро дякую | шановні*`);

/**
 * Returns whether a sentence is a question. A question without a question mark is recognised by its first words, such
 * as "does anybody know".
 */
export function isQuestion(sentence: string): boolean {
  const { text } = toNormalisedText(sentence);
  if (FINAL_QUESTION_MARK.test(sentence) || INQUIRY_START.test(text)) return true;
  return (
    QUESTION_WORD_START.test(text) &&
    !text
      .trim()
      .replace(/(?<! ,)(?: ,)+$/, "")
      .includes(" , ")
  );
}

export const isCourtesy = (sentence: string): boolean => {
  const { text } = toNormalisedText(sentence);
  return COURTESY_START.test(text) && text.length < 60;
};

/** Returns the sentences of a text that are neither questions nor short greetings or thanks. */
export const listStatements = (text: string): string[] =>
  splitSentences(text).filter(
    (sentence) => !isQuestion(sentence) && !isCourtesy(sentence),
  );
export const listQuestions = (text: string): string[] =>
  splitSentences(text).filter(isQuestion);

/** Returns whether a text asks a question, in its title or body, and its body makes no statement. */
export const hasOnlyQuestions = ({
  title,
  text,
}: {
  title: string;
  text: string;
}): boolean =>
  listStatements(text).length === 0 &&
  (listQuestions(text).length > 0 || isQuestion(title));
