/** Removes words from the vocabulary that no document contains any more. They may be somebody's name. */
import type { Db } from "mongodb";
import { type JobKind, type NewJob, untilDone } from "#backbone";
import { later, newId } from "#backbone/basics";
import { SECOND_ERASURE_DELAY_MS } from "#backbone/support";
import { EVERYWHERE } from "./access.ts";
import { BY_WORD, documentsOf, readIndex, vocabularyName } from "./generation.ts";
import type { SearchDoc } from "./model.ts";
import { addWords, keyOf, type WordDoc } from "./vocabulary.ts";

const PRUNE = "prune";

interface Lost {
  generation: number;
  buildingId: string;
  words: string[];
  isRepeated?: true;
}

/** No job if the document has lost no word. */
export function pruning(
  generation: number,
  before: SearchDoc | undefined,
  after: SearchDoc,
): NewJob<Lost>[] {
  if (!before) return [];
  const kept = new Set(after.words);
  const words = before.words.filter((word) => !kept.has(word));
  const data = { generation, buildingId: before.buildingId, words };
  return words.length === 0 ? [] : [{ kind: PRUNE, key: newId(), data }];
}

/** For each word, a building in which it still occurs: the document's own, if possible. */
async function usesOf(
  db: Db,
  { generation, buildingId, words }: Lost,
): Promise<Map<string, string>> {
  const documents = documentsOf(db, generation);
  const options = { projection: { buildingId: 1 }, hint: BY_WORD };
  const uses = new Map<string, string>();
  for (const word of words) {
    const anywhere = await documents.findOne({ words: word }, options);
    if (!anywhere) continue;
    const here = await documents.findOne({ words: word, buildingId }, options);
    uses.set(word, (here ?? anywhere).buildingId);
  }
  return uses;
}

/**
 * A transaction that stores a document with one of the words at the same moment has seen it in the vocabulary, and does
 * not add it. So the job runs once more when all such transactions have ended, and restores what is in use.
 */
export const pruneJob: JobKind<"search", Lost> = {
  kind: PRUNE,
  async run({ data }, { store: { db }, deps: { languages } }) {
    const { generation, buildingId, words, isRepeated } = data;
    const { live, rebuild } = await readIndex(db);
    if (generation !== live && generation !== rebuild?.generation) return async () => {};
    const uses = await usesOf(db, data);
    const gone = words.filter((word) => uses.get(word) !== buildingId);
    const keys = gone.flatMap((word) => [
      keyOf(buildingId, word),
      ...(uses.has(word) ? [] : [keyOf(EVERYWHERE, word)]),
    ]);
    const used = [...uses].map(([word, where]) => ({ buildingId: where, words: [word] }));
    return async (tx) => {
      const name = vocabularyName(generation);
      await tx.collection<WordDoc>(name).deleteMany({ _id: { $in: keys } });
      if (isRepeated) await addWords(tx, name, used, languages);
      else if (gone.length > 0)
        await tx.schedule({
          kind: PRUNE,
          key: newId(),
          data: { ...data, words: gone, isRepeated: true },
          dueAt: later(tx.now, SECOND_ERASURE_DELAY_MS),
        });
    };
  },
  ...untilDone,
};
