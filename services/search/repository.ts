/** Writes documents to the live generation and, during a rebuild, to the next one. */
import type { Tx } from "#backbone";
import { declareCollection } from "#shared/mongo/collection";
import { documentsName, indexIn, vocabularyName } from "./generation.ts";
import { type Change, docId, newerOf, type SearchDoc, withChange } from "./model.ts";
import { pruning } from "./prune.ts";
import { addWords } from "./vocabulary.ts";

/** Deleted accounts, whose events may still arrive. */
const gone = declareCollection<GoneDoc>("gone");
interface GoneDoc {
  _id: string;
  at: Date;
}

export type Languages = readonly string[];

/** Applies changes, with the same number of operations for many as for one. Repeated or late changes have no effect. */
export async function saveChanges(
  tx: Tx<"search">,
  changes: readonly Change[],
  languages: Languages,
): Promise<void> {
  if (changes.length === 0) return;
  const { live, rebuild } = await indexIn(tx);
  for (const generation of [live, ...(rebuild ? [rebuild.generation] : [])])
    await saveInto(tx, generation, changes, languages);
}

export async function saveInto(
  tx: Tx<"search">,
  generation: number,
  changes: readonly Change[],
  languages: Languages,
): Promise<void> {
  const before = await docsIn(tx, generation, changes.map(docId));
  const changed = new Map<string, SearchDoc>();
  for (const one of changes) {
    const id = docId(one);
    const after = withChange(changed.get(id) ?? before.get(id) ?? null, one);
    if (after) changed.set(id, after);
  }
  await write(tx, generation, [...changed.values()], before, languages);
}

/** Copies newer documents from another generation. */
export async function mergeInto(
  tx: Tx<"search">,
  generation: number,
  docs: readonly SearchDoc[],
  languages: Languages,
): Promise<void> {
  const before = await docsIn(
    tx,
    generation,
    docs.map(({ _id }) => _id),
  );
  const merged = docs.map((doc) => newerOf(doc, before.get(doc._id) ?? null));
  await write(tx, generation, merged, before, languages);
}

async function docsIn(
  tx: Tx<"search">,
  generation: number,
  ids: readonly string[],
): Promise<Map<string, SearchDoc>> {
  const documents = tx.collection<SearchDoc>(documentsName(generation));
  const found = await documents.find({ _id: { $in: [...new Set(ids)] } }).toArray();
  return new Map(found.map((doc) => [doc._id, doc]));
}

async function write(
  tx: Tx<"search">,
  generation: number,
  docs: readonly SearchDoc[],
  before: ReadonlyMap<string, SearchDoc>,
  languages: Languages,
): Promise<void> {
  if (docs.length === 0) return;
  const found = await gone(tx).idsAmong(docs.flatMap(({ ownerId }) => ownerId ?? []));
  const owned = docs.map((doc) =>
    doc.ownerId !== null && found.has(doc.ownerId) ? { ...doc, ownerId: null } : doc,
  );
  const { later } = tx.collection<SearchDoc>(documentsName(generation));
  for (const doc of owned) {
    const { _id, ...fields } = doc;
    if (before.has(_id)) later.updateOne({ _id }, { $set: fields });
    else later.insertOne(doc);
  }
  await addWords(tx, vocabularyName(generation), docs, languages);
  const jobs = docs.flatMap((doc) => pruning(generation, before.get(doc._id), doc));
  if (jobs.length > 0) await tx.schedule(...jobs);
}

/** Removes the owner from documents, and from later events. The content remains. */
export async function forgetOwner(tx: Tx<"search">, userId: string): Promise<void> {
  await gone(tx).updateOne(
    { _id: userId },
    { $setOnInsert: { at: tx.now } },
    { upsert: true },
  );
  const { live, rebuild } = await indexIn(tx);
  for (const generation of [live, ...(rebuild ? [rebuild.generation] : [])])
    await tx
      .collection<SearchDoc>(documentsName(generation))
      .updateMany({ ownerId: userId }, { $set: { ownerId: null } });
}
