/** Files of posts, comments and messages. They are uploaded first, and then belong to the text that uses them. */

import { type JobKind, type NewJob, type Tx, untilDone } from "#backbone";
import { DAY_MS, later, newId } from "#backbone/basics";
import { dropFile } from "#shared/files/file";
import { FileUnknownError } from "../errors.ts";
import type { AttachedFile, ContentDoc } from "../model.ts";
import { CONTENT, files } from "../repository.ts";
import type { FileDoc, FileSubject } from "./file-doc.ts";

export type { FileDoc, FileSubject } from "./file-doc.ts";

export const contentIdOf = ({ _id, contentId }: FileDoc): string => contentId ?? _id;
/** Path of the links. */
export const LINKS = "/shared-files";

export const toAttached = ({ _id: id, name, type, bytes }: FileDoc): AttachedFile => ({
  id,
  name,
  type,
  bytes,
});

/** @throws FileUnknownError for missing and used files, and those of others */
export async function attachFiles(
  tx: Tx<"community">,
  { ids = [], ownerId }: { ids: readonly string[] | undefined; ownerId: string },
  subject: FileSubject,
): Promise<AttachedFile[]> {
  const attached: AttachedFile[] = [];
  for (const [index, _id] of ids.entries()) {
    const free = { _id, ownerId, subject: null };
    const file = await files(tx).findOneAndUpdate(free, { $set: { subject } });
    if (!file) throw new FileUnknownError(index);
    attached.push(toAttached(file));
  }
  return attached;
}

/** Gives another post the same files, without storing their content again. */
export async function shareFiles(
  tx: Tx<"community">,
  shared: AttachedFile[],
  subject: FileSubject,
): Promise<AttachedFile[]> {
  const all = files(tx);
  const copies: AttachedFile[] = [];
  for (const one of shared) {
    const file = await all.findOne({ _id: one.id });
    if (!file) continue;
    const copy = { ...file, _id: newId(), subject, contentId: contentIdOf(file) };
    await all.insertOne(copy);
    copies.push({ ...one, id: copy._id });
  }
  return copies;
}

const DROP = "drop-file";
const UNUSED_MS = DAY_MS;

const dropping = (id: string, dueAt: Date): NewJob => ({
  kind: DROP,
  key: id,
  data: { id },
  dueAt,
});
/** Deletes the file later if it is still unused. */
export const dropUnused = (id: string, now: Date): NewJob =>
  dropping(id, later(now, UNUSED_MS));

/** Removes the file from the text. The content is deleted after the commit, unless another post shares it. */
export async function deleteFile(tx: Tx<"community">, file: FileDoc): Promise<void> {
  await files(tx).deleteOne({ _id: file._id });
  await detachFile(tx, file);
  await tx.reschedule(dropping(contentIdOf(file), tx.now));
}

export async function detachFile(
  tx: Tx<"community">,
  { _id, subject }: FileDoc,
): Promise<void> {
  if (!subject) return;
  const change = {
    $pull: { files: { id: _id } },
    $inc: { version: 1 },
    $set: { updatedAt: tx.now },
  };
  await tx
    .collection<ContentDoc>(CONTENT[subject.type])
    .updateOne({ _id: subject.id, "files.id": _id }, change as never);
}

export const dropFileJob: JobKind<"community", { id: string }> = {
  kind: DROP,
  async run({ data: { id } }, { store }) {
    await store.inTransaction((tx) => files(tx).deleteOne({ _id: id, subject: null }));
    const using = { $or: [{ _id: id }, { contentId: id }] };
    if (!(await files(store.db).findOne(using))) await dropFile(store.db, id);
    return async () => {};
  },
  ...untilDone,
};
