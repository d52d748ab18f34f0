/**
 * Attaches, shares and deletes the files of posts, comments and messages. A client uploads a file first, and then
 * attaches the file by sending its id with a new text.
 */

import { type JobKind, type NewJob, type Tx, untilDone } from "#backbone";
import { DAY_MS, later, newId } from "#backbone/basics";
import { deleteFileContent } from "#shared/files/file";
import { FileUnknownError } from "../errors.ts";
import type { AttachedFile, ContentDoc } from "../model.ts";
import { CONTENT_COLLECTIONS, files } from "../repository.ts";
import type { FileDoc, FileSubject } from "./file-doc.ts";

export type { FileDoc, FileSubject } from "./file-doc.ts";

export const getContentId = ({ _id, contentId }: FileDoc): string => contentId ?? _id;
/** Builds the filter for the records whose bytes are stored under this id. */
export const buildContentFilter = (id: string) => ({
  $or: [{ _id: id }, { contentId: id }],
});
/** The URL path under which the signed links to files are served. */
export const FILE_LINK_PATH = "/shared-files";

export const toAttachedFile = ({
  _id: id,
  name,
  type,
  bytes,
  description,
}: FileDoc): AttachedFile => ({
  id,
  name,
  type,
  bytes,
  ...(description && { description }),
});

/**
 * Attaches the owner's uploaded files to a post, comment or message.
 * @throws FileUnknownError if a file doesn't exist, is already attached, or belongs to another user
 */
export async function attachFiles(
  tx: Tx<"community">,
  { ids = [], ownerId }: { ids: readonly string[] | undefined; ownerId: string },
  subject: FileSubject,
): Promise<AttachedFile[]> {
  const attached: AttachedFile[] = [];
  for (const [index, _id] of ids.entries()) {
    const unusedFileFilter = { _id, ownerId, subject: null };
    const file = await files(tx).findOneAndUpdate(unusedFileFilter, {
      $set: { subject },
    });
    if (!file) throw new FileUnknownError(index);
    attached.push(toAttachedFile(file));
  }
  return attached;
}

/**
 * Attaches the files of one post to another post too. Each file gets a new record that points to the same stored bytes.
 */
export async function shareFiles(
  tx: Tx<"community">,
  originals: AttachedFile[],
  subject: FileSubject,
): Promise<AttachedFile[]> {
  const fileCollection = files(tx);
  const copies: AttachedFile[] = [];
  for (const original of originals) {
    const file = await fileCollection.findOne({ _id: original.id });
    if (!file) continue;
    const copy = { ...file, _id: newId(), subject, contentId: getContentId(file) };
    await fileCollection.insertOne(copy);
    copies.push({ ...original, id: copy._id });
  }
  return copies;
}

const DROP_FILE_JOB = "drop-file";
const UNUSED_FILE_TTL_MS = DAY_MS;

const buildDropJob = (id: string, dueAt: Date): NewJob => ({
  kind: DROP_FILE_JOB,
  key: id,
  data: { id },
  dueAt,
});
/** Builds the background job that deletes an uploaded file after a day, unless the file has been attached by then. */
export const buildUnusedFileJob = (id: string, now: Date): NewJob =>
  buildDropJob(id, later(now, UNUSED_FILE_TTL_MS));

/**
 * Deletes a file's record, and detaches the file from its post, comment or message. A background job deletes the file's
 * bytes after the commit, unless another post shares them.
 */
export async function deleteStoredFile(
  tx: Tx<"community">,
  file: FileDoc,
): Promise<void> {
  await files(tx).deleteOne({ _id: file._id });
  await detachFile(tx, file);
  await tx.reschedule(buildDropJob(getContentId(file), tx.now));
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
    .collection<ContentDoc>(CONTENT_COLLECTIONS[subject.type])
    .updateOne({ _id: subject.id, "files.id": _id }, change as never);
}

export const dropFileJob: JobKind<"community", { id: string }> = {
  kind: DROP_FILE_JOB,
  async run({ data: { id } }, { store }) {
    await store.inTransaction((tx) => files(tx).deleteOne({ _id: id, subject: null }));
    if (!(await files(store.db).findOne(buildContentFilter(id))))
      await deleteFileContent(store.db, id);
    return async () => {};
  },
  ...untilDone,
};
