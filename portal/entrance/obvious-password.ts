/** Finds passwords that the server accepts, although they consist of words that an attacker here would try first. */

/** The product's name, words about housing, and German words that are common in passwords. */
const COMMON_WORDS =
  `residents hausverwaltung verwaltung hausmeister eigentümer mieter bewohner nachbar wohnung wohnen
  zuhause immobilien portal haus miete passwort kennwort geheim sicher willkommen hallo guten morgen anmelden zugang
  liebe lieb schatz hase mausi maus engel prinzessin mama papa oma opa familie freund kinder baby ich dich mein dein
  ist bin das der die und nicht immer sommer winter frühling herbst sonnenschein sonne sonnenblume blume stern himmel
  schmetterling schokolade kaffee urlaub weihnachten geburtstag januar februar märz april juni juli august september
  oktober november dezember montag freitag sonntag fussball fußball bayern borussia schalke werder deutschland
  österreich schweiz berlin hamburg münchen köln wien katze hund pferd eins zwei drei vier`.split(
    /\s+/,
  );
/** A password is obvious if it has fewer letters than this outside the common words. */
const MIN_OTHER_LETTERS = 6;

export function isObviousPassword(password: string, firmName: string): boolean {
  const firmWords = firmName.toLowerCase().match(/\p{L}{3,}/gu) ?? [];
  const words = [...COMMON_WORDS, ...firmWords].sort((a, b) => b.length - a.length);
  const letters = password.toLowerCase().replace(/\P{L}/gu, "");
  const rest = words.reduce((text, word) => text.replaceAll(word, ""), letters);
  return (
    letters.length - rest.length >= MIN_OTHER_LETTERS && rest.length < MIN_OTHER_LETTERS
  );
}
