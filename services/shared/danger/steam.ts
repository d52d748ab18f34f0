/**
 * Recognises steam or hot water that escapes from a cellar, a pipe or the heating, which points to a burst pipe. These
 * phrases are matched separately from the classifier's concepts, so the trained weights don't depend on them.
 * `text/phrase-finder.ts` explains the notation of the phrase lists.
 */
import { createPhraseFinder, type Span, type Word } from "../text/phrase-finder.ts";
import { type AnalyzedText, getMentions } from "./features.ts";
import { DOUBT_CONCEPTS } from "./patterns.ts";

const ESCAPE_VERBS =
  "pouring/pours/gushing/spraying/sprays/shooting/spurting/escaping/escapes/leaking/leaks/streaming";
const ESCAPE_VERBS_DE = "strömt/spritzt/schießt/quillt/tritt/entweicht";
const ESCAPE_VERBS_UK = "бє/бьет/хлище/хлещет/ллється/свище";
const STEAM_DE = "dampf/wasserdampf/dampfschwaden/dampfwolke*";
/**
 * Ukrainian verbs for steam that escapes or rises. "Пара" (steam) also means a pair, so the phrases below combine it
 * with such a verb.
 */
const STEAM_VERBS_UK = `${ESCAPE_VERBS_UK}/валить/валит/йде/іде/идет/виходить/піднімається`;

const findSteam = createPhraseFinder(`
  steam .. ${ESCAPE_VERBS}/rising/rises/billowing/hissing | steam .. coming/comes .. from/out/through
  steam from/everywhere | steam in the/our
  ${ESCAPE_VERBS}/blowing/hissing steam | hot/scalding steam | full/filled/filling/clouds/cloud/lot/lots of/with steam
  ${ESCAPE_VERBS_DE}/kommt/steigt/dringt/zischt .. ${STEAM_DE} | ${STEAM_DE} ${ESCAPE_VERBS_DE}/kommt/steigt/dringt/aus/im
  heißer/dichter/voller/voll/überall ${STEAM_DE} | dampfschwaden/dampfwolke* | dampft
  ${STEAM_VERBS_UK} пара/пар | ${STEAM_VERBS_UK} густа/густий/сильна/біла пара/пар | пара/пар ${STEAM_VERBS_UK}
  гаряча/гарячий/горячий пара/пар | повно/повний/багато/клуби пари
  hot/boiling/scalding water .. ${ESCAPE_VERBS} | hot/boiling/scalding water .. running/flowing out
  ${ESCAPE_VERBS} hot/boiling/scalding water
  heißes/kochendes wasser ${ESCAPE_VERBS_DE} | heißes/kochendes wasser läuft/fließt aus
  ${ESCAPE_VERBS_DE} .. heißes/kochendes wasser | läuft/fließt heißes/kochendes wasser
  ${ESCAPE_VERBS_UK}/тече/витікає окріп/кипяток | окріп/кипяток ${ESCAPE_VERBS_UK}/тече/витікає
  ${ESCAPE_VERBS_UK}/витікає гаряча вода | гаряча вода ${ESCAPE_VERBS_UK}/витікає`);

/**
 * Finds places where steam is normal, such as a chimney, a sauna or a kettle. A sentence that names such a place is not
 * reported as a danger.
 */
const findNormalSteamSources = createPhraseFinder(`
  flue/chimney/exhaust/vent/vents/sauna/kettle/iron/cooking/mirror*/laundry/humidifier
  *schornstein*/kamin/abgas*/sauna/wasserkocher/bügel*/kochen/*spiegel/waschk*
  димар*/димох*/саун*/чайник*/праск*/дзеркал*/котельн*`);
/** Concepts that make steam or hot water in the same sentence harmless, such as a tap (`basin`). */
const HARMLESS_CONCEPTS = ["basin", "appliance", ...DOUBT_CONCEPTS];
const SOURCE_CONCEPTS = ["cellar", "pipe", "heater"];
/**
 * The maximum number of words between the steam and its source, such as the cellar. The source may be in another
 * sentence, such as the ticket's title.
 */
const MAX_SOURCE_DISTANCE = 10;

/** Returns the first sentence that reports steam or hot water escaping from a cellar, a pipe or the heating. */
export function findEscapingSteam(
  words: readonly Word[],
  analysis: AnalyzedText,
  sentences: readonly Span[],
): Span | undefined {
  const hasAnyConcept = (span: Span, concepts: readonly string[]): boolean =>
    getMentions(analysis, span).some(({ concept }) => concepts.includes(concept));
  const steamPhrases = findSteam(words).filter(
    ({ first, last }) =>
      !analysis.negated.has(first) &&
      hasAnyConcept(
        {
          first: Math.max(0, first - MAX_SOURCE_DISTANCE),
          last: last + MAX_SOURCE_DISTANCE,
        },
        SOURCE_CONCEPTS,
      ),
  );
  return sentences.find(
    (span) =>
      steamPhrases.some(({ first }) => first >= span.first && first <= span.last) &&
      !hasAnyConcept(span, HARMLESS_CONCEPTS) &&
      findNormalSteamSources(words.slice(span.first, span.last + 1)).length === 0,
  );
}
