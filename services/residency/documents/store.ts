/** Stores documents, and processes their files outside of transactions. */
import { buffer } from "node:stream/consumers";
import type { Db } from "mongodb";
import { type JobKind, type Tx, untilDone } from "#backbone";
import { NotFoundError } from "#backbone/basics";
import type { Actor } from "#shared/actor";
import { textOfPdf } from "#shared/documents/text-of-pdf";
import { dropFile, openFile } from "#shared/files/file";
import { fileSecret, linksOf } from "#shared/files/links";
import { publishDocumentStep } from "./facts.ts";
import {
  canRead,
  changed,
  type DocumentDoc,
  MAX_TEXT,
  piecesOf,
  type RevisionDoc,
} from "./model.ts";

export const DOCUMENTS = "documents";
/** All versions, by the id of the stored file. */
export const REVISIONS = "document_files";

export const documents = (db: Db) => db.collection<DocumentDoc>(DOCUMENTS);
export const revisions = (db: Db) => db.collection<RevisionDoc>(REVISIONS);

export async function ensureDocumentIndexes(db: Db): Promise<void> {
  await Promise.all([
    documents(db).createIndexes([
      { key: { buildingId: 1, _id: -1 } },
      { key: { buildingId: 1, updatedAt: 1, _id: 1 } },
    ]),
    revisions(db).createIndex({ documentId: 1, _id: -1 }),
  ]);
}

/** @throws NotFoundError */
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
  await tx.collection<DocumentDoc>(DOCUMENTS).updateOne({ _id }, { $set: fields });
}

export const fileLinks = async (db: Db, now: Date) =>
  linksOf("/document-files", await fileSecret(db), now);

const READ = "document-text";
const DROP = "document-drop";
interface OfFile {
  documentId: string;
  fileId: string;
}

export const readLater = (data: OfFile) => ({ kind: READ, key: data.fileId, data });
export const dropLater = (fileIds: readonly string[]) =>
  fileIds.map((fileId) => ({ kind: DROP, key: fileId, data: { fileId } }));

/** Extracts the text and makes it searchable. A newer file may have replaced this one in the meantime. */
export const readDocument: JobKind<"residency", OfFile> = {
  kind: READ,
  async run({ data: { documentId, fileId } }, { store: { db } }) {
    const facts = await revisions(db).findOne({ _id: fileId });
    if (!facts) return async () => {};
    const content = await buffer(openFile(db, fileId, { start: 0, end: facts.bytes }));
    const pieces = piecesOf(await textOfPdf(content, { maxLength: MAX_TEXT }));
    return async (tx) => {
      const before = await tx
        .collection<DocumentDoc>(DOCUMENTS)
        .findOne({ _id: documentId });
      if (before?.file.id !== fileId) return;
      const after = changed(
        before,
        { pieces, text: pieces.length > 0 ? "found" : "none" },
        tx.now,
      );
      await saveDocument(tx, after);
      if (pieces.length > 0)
        publishDocumentStep(tx, "document.text_found", after, before);
    };
  },
  ...untilDone,
};

/** Deletes a file that is no longer referenced. */
export const dropDocumentFile: JobKind<"residency", { fileId: string }> = {
  kind: DROP,
  async run({ data: { fileId } }, { store: { db } }) {
    await dropFile(db, fileId);
    return async () => {};
  },
  ...untilDone,
};
