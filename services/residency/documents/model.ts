/** Documents of a building: who can read them, and how versions replace each other. */

import type { Static } from "typebox";
import { type Actor, belongsTo, isManagerOf } from "#shared/actor";
import { findCut } from "#shared/documents/text-of-pdf";
import type { ResourceDoc } from "#shared/fields";
import type { FileFacts } from "#shared/files/file";
import type { linksOf } from "#shared/files/links";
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
  /** The current file. */
  file: RevisionFile & { id: string };
  text: Static<typeof BuildingDocumentSchema>["text"];
  /** The extracted text in pieces, which are searched separately. */
  pieces: string[];
  /** The pieces hold a paragraph in each line. Absent: they hold the lines of the page, and the file is read again. */
  hasParagraphs?: true;
}
interface RevisionFile extends FileFacts {
  revision: number;
}
/** The `_id` is that of the stored file. */
export interface RevisionDoc extends RevisionFile {
  _id: string;
  documentId: string;
  createdAt: Date;
}

export const MAX_DOCUMENTS = 500;
export const MAX_REVISIONS = 100;

/** What the person may read in a building. Empty: nothing. */
export function audiencesOf(actor: Actor, buildingId: string): DocumentAudience[] {
  if (isManagerOf(actor, buildingId)) return ["residents", "owners", "managers"];
  if (!belongsTo(actor, buildingId)) return [];
  const owns = actor.memberships.some(
    (home) => home.buildingId === buildingId && home.relation === "owner",
  );
  return owns ? ["residents", "owners"] : ["residents"];
}

export const canRead = (
  actor: Actor,
  { buildingId, audience }: Pick<DocumentDoc, "buildingId" | "audience">,
) => audiencesOf(actor, buildingId).includes(audience);

/** Limit for the extracted text in UTF-16 units, because events contain it. */
export const MAX_TEXT = 60_000;
/** Size of a piece that the search indexes completely. */
const MAX_PIECE = 9_000;

export function piecesOf(text: string): string[] {
  const pieces: string[] = [];
  let rest = text;
  while (rest.length > MAX_PIECE) {
    const end = findCut(rest, MAX_PIECE);
    pieces.push(rest.slice(0, end));
    rest = rest.slice(end).trimStart();
  }
  return rest === "" ? pieces : [...pieces, rest];
}

export const isReadable = ({ type }: Pick<FileFacts, "type">): boolean =>
  type === "application/pdf";

export const changed = (
  document: DocumentDoc,
  changes: Partial<DocumentDoc>,
  now: Date,
): DocumentDoc => revise(document, now, changes);

type Links = ReturnType<typeof linksOf>;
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
