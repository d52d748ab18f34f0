/**
 * Actions for a building's documents, such as house rules, minutes and manuals. Managers add a document, and choose who
 * can read it.
 */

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
import { deleteFileContent, type FileMetadata, storeFile } from "#shared/files/file";
import { loadFileSecret, readFileToken } from "#shared/files/links";
import { serveFile } from "#shared/files/serve";
import { readAll } from "#shared/files/stream";
import { findPage } from "#shared/mongo/find-page";
import { canAddWithinLimit } from "#shared/mongo/limits";
import { DocumentRevisionsFullError, DocumentsFullError } from "../../errors.ts";
import { findManagedBuilding } from "../../repository.ts";
import {
  publishDocument,
  publishDocumentChange,
  publishDocumentDeleted,
} from "../events.ts";
import {
  applyChanges,
  canExtractText,
  type DocumentDoc,
  listReadableAudiences,
  MAX_DOCUMENTS,
  MAX_REVISIONS,
  type RevisionDoc,
  viewDocument,
  viewRevision,
} from "../model.ts";
import {
  buildDeleteJobs,
  buildExtractJob,
  documents,
  findDocument,
  loadFileLinks,
  revisions,
  saveDocument,
} from "../store.ts";

type ResidencyTx = Tx<"residency">;

/**
 * Stores the uploaded file, and then runs `write` in a transaction. If the transaction fails, the file is deleted
 * again.
 */
async function withStoredFile<T>(
  {
    store,
    upload,
    name,
  }: { store: Store<"residency">; upload: Readable | null; name: string },
  write: (tx: ResidencyTx, fileId: string, fileInfo: FileMetadata) => Promise<T>,
): Promise<T> {
  if (!upload) throw new MalformedUploadError();
  const fileId = newId();
  try {
    const fileInfo = await storeFile(store.db, fileId, name, await readAll(upload));
    return await store.inTransaction((tx) => write(tx, fileId, fileInfo));
  } catch (error) {
    await deleteFileContent(store.db, fileId);
    throw error;
  }
}

/**
 * Records the file as the document's newest revision, and schedules the extraction of its text if it is a PDF. Returns
 * the fields to set on the document.
 */
async function addRevision(
  tx: ResidencyTx,
  documentId: string,
  id: string,
  fileInfo: FileMetadata,
  revision: number,
) {
  const file = { ...fileInfo, revision };
  const document: RevisionDoc = { _id: id, documentId, ...file, createdAt: tx.now };
  revisions(tx).later.insertOne(document);
  const needsExtraction = canExtractText(fileInfo);
  if (needsExtraction) await tx.schedule(buildExtractJob({ documentId, fileId: id }));
  return {
    file: { ...file, id },
    text: needsExtraction ? ("waiting" as const) : ("none" as const),
    pieces: [],
  };
}

/**
 * Loads a document that the actor wants to change in this transaction.
 * @throws NotFoundError if the document does not exist, or the actor does not manage its building
 */
async function loadManagedDocument(
  tx: ResidencyTx,
  id: string,
  actor: Actor,
): Promise<DocumentDoc> {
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
      tell: shouldNotify = true,
    } = params;
    await findManagedBuilding(store.db, buildingId, actor);
    const links = await loadFileLinks(store.db, now);
    return withStoredFile({ store, upload, name }, async (tx, fileId, fileInfo) => {
      const collection = documents(tx);
      const limit = { collection: documents, per: { buildingId }, most: MAX_DOCUMENTS };
      if (!(await canAddWithinLimit(tx, limit)))
        throw new DocumentsFullError(MAX_DOCUMENTS);
      const _id = newId();
      const versionFields = { version: 1, createdAt: tx.now, updatedAt: tx.now };
      const fileFields = await addRevision(tx, _id, fileId, fileInfo, 1);
      const document: DocumentDoc = {
        _id,
        buildingId,
        kind,
        audience,
        title,
        description,
        ...fileFields,
        ...versionFields,
      };
      collection.later.insertOne(document);
      publishDocument(tx, document, null, shouldNotify);
      return viewDocument(document, links);
    });
  },
);

export const reviseDocument = implement("residency.reviseDocument", async (context) => {
  const { params, actor, store, now, upload, ifMatch } = context;
  const { id, name, tell: shouldNotify = true } = params;
  const { buildingId } = await findDocument(store.db, id, actor);
  await findManagedBuilding(store.db, buildingId, actor);
  const links = await loadFileLinks(store.db, now);
  return withStoredFile({ store, upload, name }, async (tx, fileId, fileInfo) => {
    const before = await loadManagedDocument(tx, id, actor);
    checkVersion(before, ifMatch);
    const revision = before.file.revision + 1;
    if (revision > MAX_REVISIONS) throw new DocumentRevisionsFullError(MAX_REVISIONS);
    const after = applyChanges(
      before,
      await addRevision(tx, id, fileId, fileInfo, revision),
      tx.now,
    );
    await saveDocument(tx, after);
    publishDocument(tx, after, before, shouldNotify);
    return viewDocument(after, links);
  });
});

export const updateDocument = implement(
  "residency.updateDocument",
  async ({ params, actor, store, now, ifMatch }) => {
    const { id, ...changes } = params;
    const links = await loadFileLinks(store.db, now);
    return store.inTransaction(async (tx) => {
      const before = await loadManagedDocument(tx, id, actor);
      checkVersion(before, ifMatch);
      const after = applyChanges(before, changes, tx.now);
      await saveDocument(tx, after);
      publishDocumentChange(tx, "document.updated", after, before);
      return viewDocument(after, links);
    });
  },
);

export const deleteDocument = implement(
  "residency.deleteDocument",
  ({ params: { id }, actor, store, ifMatch }) =>
    store.inTransaction(async (tx) => {
      const document = await loadManagedDocument(tx, id, actor);
      checkVersion(document, ifMatch);
      const files = revisions(tx);
      const revisionDocs = await files.find({ documentId: id }).toArray();
      await files.deleteMany({ documentId: id });
      await documents(tx).deleteOne({ _id: id });
      await tx.schedule(...buildDeleteJobs(revisionDocs.map(({ _id }) => _id)));
      publishDocumentDeleted(tx, document);
      return {};
    }),
);

export const listDocuments = implement(
  "residency.listDocuments",
  async ({ params, actor, store: { db }, now }) => {
    const { id: buildingId, kind, ...paging } = params;
    const audiences = listReadableAudiences(actor, buildingId);
    if (audiences.length === 0) throw new NotFoundError("The building");
    const links = await loadFileLinks(db, now);
    const filter = {
      buildingId,
      audience: { $in: audiences },
      ...(kind !== undefined && { kind }),
    };
    // The projection leaves out the extracted text (`pieces`), which is long and is not part of the response.
    return findPage(
      documents(db),
      filter,
      paging,
      (document) => viewDocument(document, links),
      {
        projection: { pieces: 0 },
      },
    );
  },
);

export const getDocument = implement(
  "residency.getDocument",
  async ({ params: { id }, actor, store: { db }, now }) =>
    viewDocument(await findDocument(db, id, actor), await loadFileLinks(db, now)),
);

export const listDocumentRevisions = implement(
  "residency.listDocumentRevisions",
  async ({ params: { id, ...paging }, actor, store: { db }, now }) => {
    const { _id: documentId } = await findDocument(db, id, actor);
    const links = await loadFileLinks(db, now);
    return findPage(revisions(db), { documentId }, paging, (revision) =>
      viewRevision(revision, links),
    );
  },
);

export const openFile = implement("residency.openFile", async (context) => {
  const { params, store, now } = context;
  const { id, thumbnail: isThumbnail } = readFileToken(
    await loadFileSecret(store.db),
    params.token,
    now,
  );
  const file = await revisions(store.db).findOne({ _id: id });
  if (!file) throw new FileLinkError();
  return serveFile(context, id, file, { thumbnail: isThumbnail, shared: true });
});
