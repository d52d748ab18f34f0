/**
 * The stored types and rules for a building's documents: who can read a document, and how its files and their text are
 * kept.
 */

import type { Static } from "typebox";
import { type Actor, belongsTo, isManagerOf } from "#shared/actor";
import { findCutPosition } from "#shared/documents/extract-pdf-text";
import type { ResourceDoc } from "#shared/fields";
import type { FileMetadata } from "#shared/files/file";
import type { createFileLinker } from "#shared/files/links";
import { revise } from "#shared/revise";
import { viewOf } from "#shared/view";
import {
  BuildingDocumentSchema,
  type DocumentAudienceSchema,
  type DocumentKindSchema,
  DocumentRevisionSchema,
} from "./schemas.ts";

export type DocumentAudience = Static<typeof DocumentAudienceSchema>;

export interface DocumentDoc extends ResourceDoc {
  buildingId: string;
  kind: Static<typeof DocumentKindSchema>;
  audience: DocumentAudience;
  title: string;
  description: string | null;
  /** The newest revision of the document's file. */
  file: RevisionFile & { id: string };
  text: Static<typeof BuildingDocumentSchema>["text"];
  /** The text extracted from the file, split into chunks that the search service indexes separately. */
  pieces: string[];
  /** Set if each line of the extracted text is a whole paragraph. Only the migration `paragraphs.ts` reads it. */
  hasParagraphs?: true;
}
interface RevisionFile extends FileMetadata {
  revision: number;
}
/** One version of a document's file. Its `_id` is also the id of the stored file. */
export interface RevisionDoc extends RevisionFile {
  _id: string;
  documentId: string;
  createdAt: Date;
}

export const MAX_DOCUMENTS = 500;
export const MAX_REVISIONS = 100;

/**
 * Returns the audiences whose documents the actor may read in this building. The list is empty if the actor doesn't
 * belong to the building.
 */
export function listReadableAudiences(
  actor: Actor,
  buildingId: string,
): DocumentAudience[] {
  if (isManagerOf(actor, buildingId)) return ["residents", "owners", "managers"];
  if (!belongsTo(actor, buildingId)) return [];
  const isOwner = actor.memberships.some(
    (membership) =>
      membership.buildingId === buildingId && membership.relation === "owner",
  );
  return isOwner ? ["residents", "owners"] : ["residents"];
}

export const canRead = (
  actor: Actor,
  { buildingId, audience }: Pick<DocumentDoc, "buildingId" | "audience">,
) => listReadableAudiences(actor, buildingId).includes(audience);

/**
 * The maximum length of a file's extracted text, in UTF-16 code units. It is limited because events carry the whole
 * text.
 */
export const MAX_TEXT_LENGTH = 60_000;
/** The maximum length of a chunk of text, which is short enough for the search service to index all of it. */
const MAX_CHUNK_LENGTH = 9_000;

export function splitIntoChunks(text: string): string[] {
  const chunks: string[] = [];
  let rest = text;
  while (rest.length > MAX_CHUNK_LENGTH) {
    const end = findCutPosition(rest, MAX_CHUNK_LENGTH);
    chunks.push(rest.slice(0, end));
    rest = rest.slice(end).trimStart();
  }
  return rest === "" ? chunks : [...chunks, rest];
}

export const canExtractText = ({ type }: Pick<FileMetadata, "type">): boolean =>
  type === "application/pdf";

export const applyChanges = (
  document: DocumentDoc,
  changes: Partial<DocumentDoc>,
  now: Date,
): DocumentDoc => revise(document, now, changes);

type Links = ReturnType<typeof createFileLinker>;
const viewFile = viewOf(
  BuildingDocumentSchema.properties.file,
  (file: DocumentDoc["file"], links: Links) => links(file.id, file),
);
export const viewDocument = viewOf(
  BuildingDocumentSchema,
  (doc: DocumentDoc, links: Links) => ({ file: viewFile(doc.file, links) }),
);
export const viewRevision = viewOf(
  DocumentRevisionSchema,
  (doc: RevisionDoc, links: Links) => links(doc._id, doc),
);
