/**
 * Writes documents to the search index. While the index is being rebuilt, changes go to both the live generation
 * (version) and the new one.
 */
import type { Tx } from "#backbone";
import { declareCollection } from "#shared/mongo/collection";
import { documentsName, readIndexInTx, vocabularyName } from "./generation.ts";
import { applyChange, type Change, docId, mergeDocs, type SearchDoc } from "./model.ts";
import { buildPruneJobs } from "./prune.ts";
import { addWords } from "./vocabulary.ts";

/**
 * The ids of deleted user accounts. Events about their texts may still arrive, and must not make a deleted user the
 * owner of a search document again.
 */
const deletedUsers = declareCollection<DeletedUserDoc>("gone");
interface DeletedUserDoc {
  _id: string;
  at: Date;
}

export type Languages = readonly string[];

/**
 * Applies changes to the live search index, and also to the new index during a rebuild. All changes are read and
 * written in bulk. A repeated or late change has no effect.
 */
export async function saveChanges(
  tx: Tx<"search">,
  changes: readonly Change[],
  languages: Languages,
): Promise<void> {
  if (changes.length === 0) return;
  const { live, rebuild } = await readIndexInTx(tx);
  for (const generation of [live, ...(rebuild ? [rebuild.generation] : [])])
    await saveInto(tx, generation, changes, languages);
}

export async function saveInto(
  tx: Tx<"search">,
  generation: number,
  changes: readonly Change[],
  languages: Languages,
): Promise<void> {
  const storedDocs = await loadDocs(tx, generation, changes.map(docId));
  const changedDocs = new Map<string, SearchDoc>();
  for (const change of changes) {
    const id = docId(change);
    const updatedDoc = applyChange(
      changedDocs.get(id) ?? storedDocs.get(id) ?? null,
      change,
    );
    if (updatedDoc) changedDocs.set(id, updatedDoc);
  }
  await writeDocs(tx, generation, [...changedDocs.values()], storedDocs, languages);
}

/**
 * Merges documents from another generation (version) of the index into this generation. If both have a document, its
 * newer text and its newer status are kept.
 */
export async function mergeInto(
  tx: Tx<"search">,
  generation: number,
  docs: readonly SearchDoc[],
  languages: Languages,
): Promise<void> {
  const storedDocs = await loadDocs(
    tx,
    generation,
    docs.map(({ _id }) => _id),
  );
  const mergedDocs = docs.map((doc) => mergeDocs(doc, storedDocs.get(doc._id) ?? null));
  await writeDocs(tx, generation, mergedDocs, storedDocs, languages);
}

async function loadDocs(
  tx: Tx<"search">,
  generation: number,
  ids: readonly string[],
): Promise<Map<string, SearchDoc>> {
  const documents = tx.collection<SearchDoc>(documentsName(generation));
  const docs = await documents.find({ _id: { $in: [...new Set(ids)] } }).toArray();
  return new Map(docs.map((doc) => [doc._id, doc]));
}

async function writeDocs(
  tx: Tx<"search">,
  generation: number,
  docs: readonly SearchDoc[],
  storedDocs: ReadonlyMap<string, SearchDoc>,
  languages: Languages,
): Promise<void> {
  if (docs.length === 0) return;
  const deletedUserIds = await deletedUsers(tx).idsAmong(
    docs.flatMap(({ ownerId }) => ownerId ?? []),
  );
  const docsToWrite = docs.map((doc) =>
    doc.ownerId !== null && deletedUserIds.has(doc.ownerId)
      ? { ...doc, ownerId: null }
      : doc,
  );
  const { later } = tx.collection<SearchDoc>(documentsName(generation));
  for (const doc of docsToWrite) {
    const { _id, ...fields } = doc;
    if (storedDocs.has(_id)) later.updateOne({ _id }, { $set: fields });
    else later.insertOne(doc);
  }
  await addWords(tx, vocabularyName(generation), docs, languages);
  const jobs = docs.flatMap((doc) =>
    buildPruneJobs(generation, storedDocs.get(doc._id), doc),
  );
  if (jobs.length > 0) await tx.schedule(...jobs);
}

/**
 * Removes a deleted user as the owner of their search documents, and records their id so that later events can't
 * restore it. The texts stay in the index.
 */
export async function forgetOwner(tx: Tx<"search">, userId: string): Promise<void> {
  await deletedUsers(tx).updateOne(
    { _id: userId },
    { $setOnInsert: { at: tx.now } },
    { upsert: true },
  );
  const { live, rebuild } = await readIndexInTx(tx);
  for (const generation of [live, ...(rebuild ? [rebuild.generation] : [])])
    await tx
      .collection<SearchDoc>(documentsName(generation))
      .updateMany({ ownerId: userId }, { $set: { ownerId: null } });
}
