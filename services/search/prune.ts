/**
 * Removes words from the search vocabulary (the list of indexed words) when no document contains them any more. This
 * matters for privacy, because such a word may be a person's name.
 */
import type { Db } from "mongodb";
import { type JobKind, type NewJob, untilDone } from "#backbone";
import { later, newId } from "#backbone/basics";
import { SECOND_ERASURE_DELAY_MS } from "#backbone/support";
import { ALL_BUILDINGS } from "./access.ts";
import { BY_WORD, documentCollection, readIndex, vocabularyName } from "./generation.ts";
import type { SearchDoc } from "./model.ts";
import { addWords, buildWordId, type WordDoc } from "./vocabulary.ts";

const PRUNE = "prune";

interface PruneJobData {
  generation: number;
  buildingId: string;
  words: string[];
  isRepeated?: true;
}

/**
 * Returns a job that checks the words that a change has removed from a document, and deletes the unused ones from the
 * vocabulary. The list is empty if no word was removed.
 */
export function buildPruneJobs(
  generation: number,
  before: SearchDoc | undefined,
  after: SearchDoc,
): NewJob<PruneJobData>[] {
  if (!before) return [];
  const remainingWords = new Set(after.words);
  const words = before.words.filter((word) => !remainingWords.has(word));
  const data = { generation, buildingId: before.buildingId, words };
  return words.length === 0 ? [] : [{ kind: PRUNE, key: newId(), data }];
}

/**
 * Returns a map from each word that is still in use to a building whose documents contain it. The job's own building is
 * preferred. Words that no document contains are left out.
 */
async function findWordUses(
  db: Db,
  { generation, buildingId, words }: PruneJobData,
): Promise<Map<string, string>> {
  const documents = documentCollection(db, generation);
  const options = { projection: { buildingId: 1 }, hint: BY_WORD };
  const buildingIdByWord = new Map<string, string>();
  for (const word of words) {
    const docInAnyBuilding = await documents.findOne({ words: word }, options);
    if (!docInAnyBuilding) continue;
    const docInSameBuilding = await documents.findOne(
      { words: word, buildingId },
      options,
    );
    buildingIdByWord.set(word, (docInSameBuilding ?? docInAnyBuilding).buildingId);
  }
  return buildingIdByWord;
}

/**
 * The job that deletes unused words from the search vocabulary (the list of indexed words). A concurrent transaction
 * may store a document with one of these words, and skip adding the word because it has not been deleted yet. So the
 * job runs a second time once such transactions have ended, and adds back the words that are in use.
 */
export const pruneJob: JobKind<"search", PruneJobData> = {
  kind: PRUNE,
  async run({ data }, { store: { db }, deps: { languages } }) {
    const { generation, buildingId, words, isRepeated } = data;
    const { live, rebuild } = await readIndex(db);
    if (generation !== live && generation !== rebuild?.generation) return async () => {};
    const buildingIdByWord = await findWordUses(db, data);
    const unusedWords = words.filter((word) => buildingIdByWord.get(word) !== buildingId);
    const keys = unusedWords.flatMap((word) => [
      buildWordId(buildingId, word),
      ...(buildingIdByWord.has(word) ? [] : [buildWordId(ALL_BUILDINGS, word)]),
    ]);
    const usedWords = [...buildingIdByWord].map(([word, usingBuildingId]) => ({
      buildingId: usingBuildingId,
      words: [word],
    }));
    return async (tx) => {
      const name = vocabularyName(generation);
      await tx.collection<WordDoc>(name).deleteMany({ _id: { $in: keys } });
      if (isRepeated) await addWords(tx, name, usedWords, languages);
      else if (unusedWords.length > 0)
        await tx.schedule({
          kind: PRUNE,
          key: newId(),
          data: { ...data, words: unusedWords, isRepeated: true },
          dueAt: later(tx.now, SECOND_ERASURE_DELAY_MS),
        });
    };
  },
  ...untilDone,
};
