/** Documents such as house rules, minutes and manuals, added by managers and read by their audience. */

import type { Readable } from "node:stream";
import type { Store, Tx } from "#backbone";
import {
  checkVersion,
  MalformedUploadError,
  NotFoundError,
  newId,
} from "#backbone/basics";
import { type Actor, isManagerOf } from "#shared/actor";
import { implement } from "#shared/domain/implement";
import { FileLinkError } from "#shared/files/errors";
import { dropFile, type FileFacts, storeFile } from "#shared/files/file";
import { fileSecret, readFileToken } from "#shared/files/links";
import { serveFile } from "#shared/files/serve";
import { readAll } from "#shared/files/stream";
import { findPage } from "#shared/mongo/find-page";
import { hasRoom } from "#shared/mongo/limits";
import { DocumentRevisionsFullError, DocumentsFullError } from "../../errors.ts";
import { findManagedBuilding } from "../../repository.ts";
import {
  publishDocument,
  publishDocumentDeleted,
  publishDocumentStep,
} from "../events.ts";
import {
  audiencesOf,
  changed,
  type DocumentDoc,
  isReadable,
  MAX_DOCUMENTS,
  MAX_REVISIONS,
  type RevisionDoc,
  viewDocument,
  viewRevision,
} from "../model.ts";
import {
  documents,
  dropLater,
  fileLinks,
  findDocument,
  readLater,
  revisions,
  saveDocument,
} from "../store.ts";

type Facts = Tx<"residency">;

/** Stores the file first. If the transaction that refers to it fails, the file is deleted again. */
async function withFile<T>(
  {
    store,
    upload,
    name,
  }: { store: Store<"residency">; upload: Readable | null; name: string },
  write: (tx: Facts, fileId: string, facts: FileFacts) => Promise<T>,
): Promise<T> {
  if (!upload) throw new MalformedUploadError();
  const fileId = newId();
  try {
    const facts = await storeFile(store.db, fileId, name, await readAll(upload));
    return await store.inTransaction((tx) => write(tx, fileId, facts));
  } catch (error) {
    await dropFile(store.db, fileId);
    throw error;
  }
}

/** Adds the new current file. */
async function addRevision(
  tx: Facts,
  documentId: string,
  id: string,
  facts: FileFacts,
  revision: number,
) {
  const file = { ...facts, revision };
  const document: RevisionDoc = { _id: id, documentId, ...file, createdAt: tx.now };
  await revisions(tx).insertOne(document);
  const isWaiting = isReadable(facts);
  if (isWaiting) await tx.schedule(readLater({ documentId, fileId: id }));
  return {
    file: { ...file, id },
    text: isWaiting ? ("waiting" as const) : ("none" as const),
    pieces: [],
  };
}

/** Reads a document to change it in the same transaction. @throws NotFoundError */
async function documentOf(tx: Facts, id: string, actor: Actor): Promise<DocumentDoc> {
  const document = await documents(tx).findOne({ _id: id });
  if (!document || !isManagerOf(actor, document.buildingId))
    throw new NotFoundError("The document");
  return document;
}

export const createDocument = implement(
  "residency.createDocument",
  async ({ params, actor, store, now, upload }) => {
    const {
      id: buildingId,
      title,
      kind,
      audience = "residents",
      description = null,
      name,
      tell = true,
    } = params;
    await findManagedBuilding(store.db, buildingId, actor);
    const links = await fileLinks(store.db, now);
    return withFile({ store, upload, name }, async (tx, fileId, facts) => {
      const all = documents(tx);
      const limit = { collection: documents, per: { buildingId }, most: MAX_DOCUMENTS };
      if (!(await hasRoom(tx, limit))) throw new DocumentsFullError(MAX_DOCUMENTS);
      const _id = newId();
      const stamp = { version: 1, createdAt: tx.now, updatedAt: tx.now };
      const holds = await addRevision(tx, _id, fileId, facts, 1);
      const document: DocumentDoc = {
        _id,
        buildingId,
        kind,
        audience,
        title,
        description,
        ...holds,
        ...stamp,
      };
      await all.insertOne(document);
      publishDocument(tx, document, null, tell);
      return viewDocument(document, links);
    });
  },
);

export const reviseDocument = implement("residency.reviseDocument", async (context) => {
  const { params, actor, store, now, upload, ifMatch } = context;
  const { id, name, tell = true } = params;
  const { buildingId } = await findDocument(store.db, id, actor);
  await findManagedBuilding(store.db, buildingId, actor);
  const links = await fileLinks(store.db, now);
  return withFile({ store, upload, name }, async (tx, fileId, facts) => {
    const before = await documentOf(tx, id, actor);
    checkVersion(before, ifMatch);
    const revision = before.file.revision + 1;
    if (revision > MAX_REVISIONS) throw new DocumentRevisionsFullError(MAX_REVISIONS);
    const after = changed(
      before,
      await addRevision(tx, id, fileId, facts, revision),
      tx.now,
    );
    await saveDocument(tx, after);
    publishDocument(tx, after, before, tell);
    return viewDocument(after, links);
  });
});

export const updateDocument = implement(
  "residency.updateDocument",
  async ({ params, actor, store, now, ifMatch }) => {
    const { id, ...changes } = params;
    const links = await fileLinks(store.db, now);
    return store.inTransaction(async (tx) => {
      const before = await documentOf(tx, id, actor);
      checkVersion(before, ifMatch);
      const after = changed(before, changes, tx.now);
      await saveDocument(tx, after);
      publishDocumentStep(tx, "document.updated", after, before);
      return viewDocument(after, links);
    });
  },
);

export const deleteDocument = implement(
  "residency.deleteDocument",
  ({ params: { id }, actor, store, ifMatch }) =>
    store.inTransaction(async (tx) => {
      const document = await documentOf(tx, id, actor);
      checkVersion(document, ifMatch);
      const files = revisions(tx);
      const all = await files.find({ documentId: id }).toArray();
      await files.deleteMany({ documentId: id });
      await documents(tx).deleteOne({ _id: id });
      await tx.schedule(...dropLater(all.map(({ _id }) => _id)));
      publishDocumentDeleted(tx, document);
      return {};
    }),
);

export const listDocuments = implement(
  "residency.listDocuments",
  async ({ params, actor, store: { db }, now }) => {
    const { id: buildingId, kind, ...paging } = params;
    const audiences = audiencesOf(actor, buildingId);
    if (audiences.length === 0) throw new NotFoundError("The building");
    const links = await fileLinks(db, now);
    const filter = {
      buildingId,
      audience: { $in: audiences },
      ...(kind !== undefined && { kind }),
    };
    // Omits the extracted text, which is long and not shown.
    return findPage(documents(db), filter, paging, (one) => viewDocument(one, links), {
      projection: { pieces: 0 },
    });
  },
);

export const getDocument = implement(
  "residency.getDocument",
  async ({ params: { id }, actor, store: { db }, now }) =>
    viewDocument(await findDocument(db, id, actor), await fileLinks(db, now)),
);

export const listDocumentRevisions = implement(
  "residency.listDocumentRevisions",
  async ({ params: { id, ...paging }, actor, store: { db }, now }) => {
    const { _id: documentId } = await findDocument(db, id, actor);
    const links = await fileLinks(db, now);
    return findPage(revisions(db), { documentId }, paging, (one) =>
      viewRevision(one, links),
    );
  },
);

export const openFile = implement("residency.openFile", async (context) => {
  const { params, store, now } = context;
  const { id, small } = readFileToken(await fileSecret(store.db), params.token, now);
  const file = await revisions(store.db).findOne({ _id: id });
  if (!file) throw new FileLinkError();
  return serveFile(context, id, file, { small, shared: true });
});
