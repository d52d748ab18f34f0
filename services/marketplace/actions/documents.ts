/** Actions for the documents that a provider uploads for the managers to check, such as proof of insurance. */

import { hash } from "node:crypto";
import type { Db } from "mongodb";
import { MalformedUploadError, NotFoundError, newId } from "#backbone/basics";
import type { Actor } from "#shared/actor";
import { implement } from "#shared/domain/implement";
import { detectFileType } from "#shared/files/file";
import { removeMetadata } from "#shared/files/metadata/remove-metadata";
import { CLEANED } from "#shared/files/stored-files";
import { readAll } from "#shared/files/stream";
import { findPage } from "#shared/mongo/find-page";
import { canAddWithinLimit } from "#shared/mongo/limits";
import {
  DocumentExpiredError,
  DocumentTypeError,
  TooManyDocumentsError,
} from "../documents/errors.ts";
import { setDocumentTimer } from "../documents/expiry.ts";
import { type DocumentDoc, viewDocument } from "../documents/model.ts";
import { canManageProvider, checkOwner, isOwner } from "../providers/model.ts";
import type { ProviderDoc } from "../providers/provider.ts";
import { documentFiles, documents, findVisible, PROVIDER } from "../repository.ts";

const MAX_DOCUMENTS = 20;
/** The media types that a provider's document may have. Executable files and archives are deliberately not allowed. */
const ALLOWED_MEDIA_TYPES: readonly string[] = [
  "application/pdf",
  "image/jpeg",
  "image/png",
  "image/webp",
];

/**
 * Loads a provider whose documents the caller may see. The caller must be that provider, a manager of a building that
 * the provider has applied to, or an administrator.
 * @throws NotFoundError for any other caller
 */
const loadPermittedProvider = (db: Db, id: string, actor: Actor): Promise<ProviderDoc> =>
  findVisible(
    db,
    PROVIDER,
    id,
    (provider) => isOwner(provider, actor) || canManageProvider(provider, actor),
  );

export const createDocument = implement("marketplace.createDocument", async (context) => {
  const { params, actor, store, now, upload } = context;
  const { id: providerId, kind, name = kind } = params;
  if (!upload || !params.sha256) throw new MalformedUploadError();
  checkOwner(await loadPermittedProvider(store.db, providerId, actor), actor);
  const expiresAt = params.expiresAt === undefined ? null : new Date(params.expiresAt);
  if (expiresAt && expiresAt <= now) throw new DocumentExpiredError();
  const uploadedContent = await readAll(upload);
  const fileType = await detectFileType(uploadedContent);
  if (!fileType || !ALLOWED_MEDIA_TYPES.includes(fileType.mime))
    throw new DocumentTypeError(fileType?.mime);
  const content = await removeMetadata(uploadedContent, fileType.mime);
  const _id = newId();
  const file = {
    name,
    type: fileType.mime,
    extension: fileType.ext,
    bytes: content.length,
    sha256: hash("sha256", content),
  };
  const initialFields = { version: 1, createdAt: now, updatedAt: now };
  const document: DocumentDoc = {
    _id,
    providerId,
    kind,
    ...file,
    expiresAt,
    ...initialFields,
  };
  return store.inTransaction(async (tx) => {
    const limit = { collection: documents, per: { providerId }, most: MAX_DOCUMENTS };
    if (!(await canAddWithinLimit(tx, limit)))
      throw new TooManyDocumentsError(MAX_DOCUMENTS);
    documents(tx).later.insertOne(document);
    await documentFiles.store(tx, [{ id: _id, name, content, metadata: CLEANED }]);
    await setDocumentTimer(tx, document);
    return viewDocument(document);
  });
});

export const listDocuments = implement(
  "marketplace.listDocuments",
  async ({ params, actor, store: { db } }) => {
    const { _id: providerId } = await loadPermittedProvider(db, params.id, actor);
    return findPage(documents(db), { providerId }, params, viewDocument);
  },
);

export const getDocument = implement(
  "marketplace.getDocument",
  async ({ params, actor, store: { db }, sendFile }) => {
    const { _id: providerId } = await loadPermittedProvider(db, params.id, actor);
    const document = await documents(db).findOne({ _id: params.documentId, providerId });
    if (!document) throw new NotFoundError("The document");
    // The download's extension and media type are those detected from the content, because the uploaded name could be
    // misleading.
    sendFile({
      name: `${document.kind}.${document.extension}`,
      type: document.type,
      bytes: document.bytes,
    });
    return documentFiles.open(db, document._id);
  },
);

export const deleteDocument = implement(
  "marketplace.deleteDocument",
  async ({ params, actor, store }) => {
    const { id: providerId, documentId: _id } = params;
    checkOwner(await loadPermittedProvider(store.db, providerId, actor), actor);
    return store.inTransaction(async (tx) => {
      const { deletedCount } = await documents(tx).deleteOne({ _id, providerId });
      if (deletedCount === 0) throw new NotFoundError("The document");
      await documentFiles.drop(tx, _id);
      return {};
    });
  },
);
