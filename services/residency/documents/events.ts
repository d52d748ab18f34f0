/** Publishes events about documents. */
import type { Tx } from "#backbone";
import type { DocumentDoc } from "./model.ts";

const aggregate = ({ _id: aggregateId, version: aggregateVersion }: DocumentDoc) => ({
  aggregateId,
  aggregateVersion,
});

const about = (doc: DocumentDoc, before: DocumentDoc | null) => ({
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
  isTold: boolean,
): void {
  const name = before ? "document.revised" : "document.created";
  tx.publish(name, { ...about(doc, before), isTold }, aggregate(doc));
}

export function publishDocumentStep(
  tx: ResidencyTx,
  name: "document.updated" | "document.text_found",
  doc: DocumentDoc,
  before: DocumentDoc,
): void {
  tx.publish(name, about(doc, before), aggregate(doc));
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
