/** Publishes events about documents. */
import type { Tx } from "#backbone";
import type { DocumentDoc } from "./model.ts";

const toAggregate = ({ _id: aggregateId, version: aggregateVersion }: DocumentDoc) => ({
  aggregateId,
  aggregateVersion,
});

const buildPayload = (doc: DocumentDoc, before: DocumentDoc | null) => ({
  documentId: doc._id,
  buildingId: doc.buildingId,
  title: doc.title,
  version: doc.version,
  kind: doc.kind,
  audience: doc.audience,
  description: doc.description,
  revision: doc.file.revision,
  pieces: doc.pieces,
  formerPieces: before?.pieces.length ?? 0,
});

type ResidencyTx = Tx<"residency">;

export function publishDocument(
  tx: ResidencyTx,
  doc: DocumentDoc,
  before: DocumentDoc | null,
  shouldNotify: boolean,
): void {
  const name = before ? "document.revised" : "document.created";
  tx.publish(
    name,
    { ...buildPayload(doc, before), isTold: shouldNotify },
    toAggregate(doc),
  );
}

export function publishDocumentChange(
  tx: ResidencyTx,
  name: "document.updated" | "document.text_found",
  doc: DocumentDoc,
  before: DocumentDoc,
): void {
  tx.publish(name, buildPayload(doc, before), toAggregate(doc));
}

export function publishDocumentDeleted(tx: ResidencyTx, doc: DocumentDoc): void {
  const { _id: documentId, buildingId, title, version, pieces } = doc;
  const payload = {
    documentId,
    buildingId,
    title,
    version: version + 1,
    formerPieces: pieces.length,
  };
  tx.publish("document.deleted", payload, {
    aggregateId: documentId,
    aggregateVersion: version + 1,
  });
}
