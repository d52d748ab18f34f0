/** Tests how texts are split into sentences for AI answers and summaries. */
import { expect, it } from "@jest/globals";
import { splitSentences } from "../../../services/ai/local/sentences.ts";

it.each([
  [["Die Versammlung findet am 18. März 2027 statt.", "Bitte kommen Sie."]],
  [["Termin: Montag, 3. Mai bis 14. Juni."]],
  [["Der Raum im 2. Hinterhof ist jeden 1. Montag offen."]],
  [["Wohnung links, 3. OG."]],
  [["1. Ruhezeiten gelten ab 22 Uhr."]],
  [["Glas, z. B. Flaschen, holt die Fa. Nordmann bzw. Hr. Brandt."]],
  [["Ask Mr. Okafor or Dr. Weber.", "They know."]],
  [["Укриття є на вул. Шевченка, 12.", "Воно відчинене."]],
  [["We meet in flat 12.", "Bring salad."]],
  [["Es beginnt um 9:00.", "Der Saal ist in Haus B.", "Alle sind willkommen."]],
  [["Das war im Jahr 2026.", "März ist der nächste Termin."]],
])("splits at sentence ends, but not after abbreviations or ordinals: %j", (sentences) =>
  expect(splitSentences(sentences.join(" "))).toEqual(sentences),
);
