/**
 * Recognises the comments that report how a matter stands, such as "The lift is repaired", so that a summary can quote
 * them. In the word lists, `|` separates phrases, `/` separates alternative words, `*` stands for any letters, and `..`
 * for up to four words.
 */
import { createPhraseFinder, splitIntoWords } from "#shared/text/phrase-finder";

/** Finds phrases that report news: a correction, a decision, a solution, or a problem that has come back. */
const findNews = createPhraseFinder(`
  correction/update/moved/postponed/rescheduled/cancelled/canceled/instead/changed/delayed/agreed/decided/voted/approved/rejected/confirmed/booked/ordered
  fixed/repaired/replaced/solved/resolved/sorted/found/sold/removed/returned/restored/installed/refunded/finished/collected/cleared
  new date/time/place | called off | turned up/out | is/are back/gone/done | works/working/running/broken/leaking/stopped/failed/open .. again/now | no longer | change of plan/plans | will come | is coming
  korrektur/nachtrag/verschoben/verschiebt/verlegt/abgesagt/stattdessen/statt/geändert/*änderung/beschlossen/entschieden/geeinigt/abgestimmt/genehmigt/abgelehnt/bestätigt/bestellt/beauftragt
  repariert/*getauscht/ersetzt/behoben/gelöst/erledigt/gefunden/verkauft/entfernt/abgeholt/aufgetaucht/eingebaut/erstattet/entwarnung
  neuer/neue termin/uhrzeit | fällt .. aus | läuft/geht/funktioniert/fährt/ist .. wieder | kommt .. am/erst
  уточнення/виправлення/оновлення/перенос*/перенес*/скасов*/скасув*/відмін*/замість/змінил*/змінен*/вирішил*/вирішен*/домовил*/проголосувал*/ухвал*/погодил*/підтверд*/замовил*
  полагодил*/полагодив/відремонтувал*/відремонтован*/замінил*/замінив/усунул*/усунен*/знайш*/продан*/забрал*/відновил*/відновлен*/повернул*/встановил*/прийде
  нова дата | знову/вже/уже .. працює`);
const findWishes = createPhraseFinder(`
  hope*/should/would/could/if/maybe/wish | hoffe*/sollte*/würde*/könnte*/falls/vielleicht | сподіва*/якщо/якби/може/б/би`);
const findReactions = createPhraseFinder(`
  thank*/great/relief/glad/wonderful/perfect | me too | same here | danke/dank/super/prima/toll | дяку*/спасибі/чудово/супер`);
const findDays = createPhraseFinder(`
  monday/tuesday/wednesday/thursday/friday/saturday/sunday/tomorrow
  january/february/march/april/june/july/august/september/october/november/december
  montag*/dienstag*/mittwoch*/donnerstag*/freitag*/samstag*/sonnabend*/sonntag*/übermorgen
  januar/februar/märz/mai/juni/juli/oktober/dezember
  понеділ*/вівтор*/середа/середу/четвер/п'ятниц*/субот*/неділ*/завтра/післязавтра
  січня/лютого/березня/квітня/травня/червня/липня/серпня/вересня/жовтня/листопада/грудня`);

const MIN_INFORMATIVE_WORDS = 6;

const hasDay = (sentence: string): boolean =>
  /\b\d{1,2}[./]\d{1,2}\b/.test(sentence) ||
  findDays(splitIntoWords(sentence)).length > 0;

export function isNews(sentence: string): boolean {
  const words = splitIntoWords(sentence);
  const [[news], [wish]] = [findNews(words), findWishes(words)];
  return news !== undefined && (wish === undefined || news.first < wish.first);
}

/**
 * Returns whether a sentence is worth quoting in a summary. It must have at least six words or name a day, as in
 * "Thursday, then". Thanks and reactions such as "me too" don't count.
 */
export function isInformative(sentence: string): boolean {
  const words = splitIntoWords(sentence);
  const isLong =
    words.filter(({ normalized: normalizedWord }) => normalizedWord).length >=
    MIN_INFORMATIVE_WORDS;
  return (isLong || hasDay(sentence)) && findReactions(words).length === 0;
}

export const namesDay = (sentence: string): boolean =>
  hasDay(sentence) && isInformative(sentence);
