/** Documents of providers, for the managers who decide about them. */

import type { Db } from "mongodb";
import { MalformedUploadError, NotFoundError, newId } from "#backbone/basics";
import type { Actor } from "#shared/actor";
import { implement } from "#shared/domain/implement";
import { typeOf } from "#shared/files/file";
import { readAll } from "#shared/files/stream";
import { findPage } from "#shared/mongo/find-page";
import { hasRoom } from "#shared/mongo/limits";
import {
  DocumentExpiredError,
  DocumentTypeError,
  TooManyDocumentsError,
} from "../documents/errors.ts";
import { setDocumentTimer } from "../documents/expiry.ts";
import { type DocumentDoc, viewDocument } from "../documents/model.ts";
import { checkOwner, isJudge, isOwner } from "../providers/model.ts";
import type { ProviderDoc } from "../providers/provider.ts";
import { documentFiles, documents, findVisible, PROVIDER } from "../repository.ts";

const MAX_DOCUMENTS = 20;
/** Nothing executable, no archives. */
const TYPES: readonly string[] = [
  "application/pdf",
  "image/jpeg",
  "image/png",
  "image/webp",
];

/** Visible to the provider and the managers who decide. @throws NotFoundError */
const providerFor = (db: Db, id: string, actor: Actor): Promise<ProviderDoc> =>
  findVisible(
    db,
    PROVIDER,
    id,
    (provider) => isOwner(provider, actor) || isJudge(provider, actor),
  );

export const createDocument = implement("marketplace.createDocument", async (context) => {
  const { params, actor, store, now, upload } = context;
  const { id: providerId, kind, name = kind, sha256 } = params;
  if (!upload || !sha256) throw new MalformedUploadError();
  checkOwner(await providerFor(store.db, providerId, actor), actor);
  const expiresAt = params.expiresAt === undefined ? null : new Date(params.expiresAt);
  if (expiresAt && expiresAt <= now) throw new DocumentExpiredError();
  const content = await readAll(upload);
  const found = await typeOf(content);
  if (!found || !TYPES.includes(found.mime)) throw new DocumentTypeError(found?.mime);
  const _id = newId();
  const file = {
    name,
    type: found.mime,
    extension: found.ext,
    bytes: content.length,
    sha256,
  };
  const stamp = { version: 1, createdAt: now, updatedAt: now };
  const document: DocumentDoc = { _id, providerId, kind, ...file, expiresAt, ...stamp };
  return store.inTransaction(async (tx) => {
    const limit = { collection: documents, per: { providerId }, most: MAX_DOCUMENTS };
    if (!(await hasRoom(tx, limit))) throw new TooManyDocumentsError(MAX_DOCUMENTS);
    await documents(tx).insertOne(document);
    await documentFiles.store(tx, [{ id: _id, name, content }]);
    await setDocumentTimer(tx, document);
    return viewDocument(document);
  });
});

export const listDocuments = implement(
  "marketplace.listDocuments",
  async ({ params, actor, store: { db } }) => {
    const { _id: providerId } = await providerFor(db, params.id, actor);
    return findPage(documents(db), { providerId }, params, viewDocument);
  },
);

export const getDocument = implement(
  "marketplace.getDocument",
  async ({ params, actor, store: { db }, sendFile }) => {
    const { _id: providerId } = await providerFor(db, params.id, actor);
    const document = await documents(db).findOne({ _id: params.documentId, providerId });
    if (!document) throw new NotFoundError("The document");
    // The detected type, regardless of the name.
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
    checkOwner(await providerFor(store.db, providerId, actor), actor);
    return store.inTransaction(async (tx) => {
      const { deletedCount } = await documents(tx).deleteOne({ _id, providerId });
      if (deletedCount === 0) throw new NotFoundError("The document");
      await documentFiles.drop(tx, _id);
      return {};
    });
  },
);
