/**
 * Stores a building's documents. Background jobs extract the text of their files and delete unused files, so that this
 * slow work happens outside transactions.
 */
import { buffer } from "node:stream/consumers";
import type { Db } from "mongodb";
import { type JobKind, type Tx, untilDone } from "#backbone";
import { NotFoundError } from "#backbone/basics";
import type { Actor } from "#shared/actor";
import { extractPdfText } from "#shared/documents/extract-pdf-text";
import { deleteFileContent, openFile } from "#shared/files/file";
import { createFileLinker, loadFileSecret } from "#shared/files/links";
import { declareCollection } from "#shared/mongo/collection";
import { publishDocumentChange } from "./events.ts";
import {
  applyChanges,
  canRead,
  type DocumentDoc,
  MAX_TEXT_LENGTH,
  type RevisionDoc,
  splitIntoChunks,
} from "./model.ts";

export const DOCUMENTS = "documents";
/** The collection of all versions of all documents. Each entry has the id of its stored file. */
export const REVISIONS = "document_files";

export const documents = declareCollection<DocumentDoc>(DOCUMENTS);
export const revisions = declareCollection<RevisionDoc>(REVISIONS);

export async function ensureDocumentIndexes(db: Db): Promise<void> {
  await Promise.all([
    documents(db).createIndexes([
      { key: { buildingId: 1, _id: -1 } },
      { key: { buildingId: 1, updatedAt: 1, _id: 1 } },
    ]),
    revisions(db).createIndex({ documentId: 1, _id: -1 }),
  ]);
}

/**
 * Loads a document that the actor may read.
 * @throws NotFoundError if the document does not exist, or the actor may not read it
 */
export async function findDocument(
  db: Db,
  id: string,
  actor: Actor,
): Promise<DocumentDoc> {
  const document = await documents(db).findOne({ _id: id });
  if (!document || !canRead(actor, document)) throw new NotFoundError("The document");
  return document;
}

export async function saveDocument(
  tx: Tx<"residency">,
  { _id, ...fields }: DocumentDoc,
): Promise<void> {
  await documents(tx).updateOne({ _id }, { $set: fields });
}

export const loadFileLinks = async (db: Db, now: Date) =>
  createFileLinker("/document-files", await loadFileSecret(db), now);

const EXTRACT_TEXT_JOB = "document-text";
const DELETE_FILE_JOB = "document-drop";
export interface FileJobData {
  documentId: string;
  fileId: string;
}

export const buildExtractJob = (data: FileJobData) => ({
  kind: EXTRACT_TEXT_JOB,
  key: data.fileId,
  data,
});
export const buildDeleteJobs = (fileIds: readonly string[]) =>
  fileIds.map((fileId) => ({ kind: DELETE_FILE_JOB, key: fileId, data: { fileId } }));

export async function extractChunks(
  db: Db,
  fileId: string,
  bytes: number,
): Promise<string[]> {
  const content = await buffer(openFile(db, fileId, { start: 0, end: bytes }));
  return splitIntoChunks(await extractPdfText(content, { maxLength: MAX_TEXT_LENGTH }));
}

/**
 * The job that extracts a file's text and publishes it for the search. It saves nothing if a newer file has replaced
 * this one in the meantime.
 */
export const extractTextJob: JobKind<"residency", FileJobData> = {
  kind: EXTRACT_TEXT_JOB,
  async run({ data: { documentId, fileId } }, { store: { db } }) {
    const revision = await revisions(db).findOne({ _id: fileId });
    if (!revision) return async () => {};
    const textChunks = await extractChunks(db, fileId, revision.bytes);
    return async (tx) => {
      const before = await documents(tx).findOne({ _id: documentId });
      if (before?.file.id !== fileId) return;
      const after = applyChanges(
        before,
        {
          pieces: textChunks,
          text: textChunks.length > 0 ? "found" : "none",
          hasParagraphs: true,
        },
        tx.now,
      );
      await saveDocument(tx, after);
      if (textChunks.length > 0)
        publishDocumentChange(tx, "document.text_found", after, before);
    };
  },
  ...untilDone,
};

/** The job that deletes a stored file after its document was deleted. */
export const deleteDocumentFileJob: JobKind<"residency", { fileId: string }> = {
  kind: DELETE_FILE_JOB,
  async run({ data: { fileId } }, { store: { db } }) {
    await deleteFileContent(db, fileId);
    return async () => {};
  },
  ...untilDone,
};
