/** Stores documents, and processes their files outside of transactions. */
import { buffer } from "node:stream/consumers";
import { isDeepStrictEqual } from "node:util";
import type { Db } from "mongodb";
import { type Backbone, type JobKind, type Tx, untilDone } from "#backbone";
import { NotFoundError } from "#backbone/basics";
import type { Actor } from "#shared/actor";
import { textOfPdf } from "#shared/documents/text-of-pdf";
import { dropFile, openFile } from "#shared/files/file";
import { fileSecret, linksOf } from "#shared/files/links";
import { declareCollection } from "#shared/mongo/collection";
import { publishDocumentStep } from "./events.ts";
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
  await documents(tx).updateOne({ _id }, { $set: fields });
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

async function readPieces(db: Db, fileId: string, bytes: number): Promise<string[]> {
  const content = await buffer(openFile(db, fileId, { start: 0, end: bytes }));
  return piecesOf(await textOfPdf(content, { maxLength: MAX_TEXT }));
}

/** Extracts the text and makes it searchable. A newer file may have replaced this one in the meantime. */
export const readDocument: JobKind<"residency", OfFile> = {
  kind: READ,
  async run({ data: { documentId, fileId } }, { store: { db } }) {
    const facts = await revisions(db).findOne({ _id: fileId });
    if (!facts) return async () => {};
    const pieces = await readPieces(db, fileId, facts.bytes);
    return async (tx) => {
      const before = await documents(tx).findOne({ _id: documentId });
      if (before?.file.id !== fileId) return;
      const after = changed(
        before,
        { pieces, text: pieces.length > 0 ? "found" : "none", hasParagraphs: true },
        tx.now,
      );
      await saveDocument(tx, after);
      if (pieces.length > 0)
        publishDocumentStep(tx, "document.text_found", after, before);
    };
  },
  ...untilDone,
};

const REREAD = "document-paragraphs";

/** One document at a time, so that other jobs do not wait for a whole archive. */
async function scheduleReread(tx: Tx<"residency">, afterId = ""): Promise<void> {
  const next = await documents(tx).findOne(
    { _id: { $gt: afterId }, text: "found", hasParagraphs: { $exists: false } },
    { sort: { _id: 1 }, projection: { file: 1 } },
  );
  if (!next) return;
  const data = { documentId: next._id, fileId: next.file.id };
  await tx.schedule({ kind: REREAD, key: data.fileId, data });
}

/** Runs at every start, because nodes of an earlier release store lines until the last of them has gone. */
export const rereadOutdated = (backbone: Backbone): Promise<void> =>
  backbone
    .store("residency", { actorId: "system:residency" })
    .inTransaction((tx) => scheduleReread(tx));

/** Replaces stored lines by paragraphs. For its readers, the document has not changed. */
export const rereadDocument: JobKind<"residency", OfFile> = {
  kind: REREAD,
  async run({ data: { documentId, fileId } }, { store: { db } }) {
    const facts = await revisions(db).findOne({ _id: fileId });
    const pieces = facts ? await readPieces(db, fileId, facts.bytes) : [];
    return async (tx) => {
      await scheduleReread(tx, documentId);
      const before = await documents(tx).findOne({ _id: documentId });
      // If the reading has run out of time, the old text stays until the next start.
      if (before?.file.id !== fileId || pieces.length === 0) return;
      const isSame = isDeepStrictEqual(pieces, before.pieces);
      const after = isSame ? before : changed(before, { pieces }, before.updatedAt);
      await saveDocument(tx, { ...after, hasParagraphs: true });
      if (!isSame) publishDocumentStep(tx, "document.text_found", after, before);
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
