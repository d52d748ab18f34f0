/** Declares the events and actions for a building's documents, such as house rules, minutes and manuals. */
import Type from "typebox";
import { pageOf, pagingParams, syncParams } from "#backbone/contracts";
import { action, event } from "#shared/contract";
import { byId, creation, Id, line, nullable, text } from "#shared/fields";
import { defineLinkDownload, Sha256 } from "#shared/files/file-links";
import {
  BuildingDocumentSchema,
  DocumentAudienceSchema,
  DocumentKindSchema,
  DocumentRevisionSchema,
} from "./schemas.ts";

/** The fields that all document events have. The search service builds its index from these events. */
const baseFields = {
  documentId: Id,
  buildingId: Id,
  title: Type.String(),
  version: Type.Integer(),
};
const formerPieces = Type.Integer({
  description:
    "The number of chunks of text that the document had before this event. Consumers should delete the chunks beyond the current number.",
});
const document = {
  ...baseFields,
  kind: DocumentKindSchema,
  audience: DocumentAudienceSchema,
  description: nullable(Type.String()),
  revision: Type.Integer({ description: "The current version of the file." }),
  pieces: Type.Array(Type.String(), {
    description: "The text that was extracted from the file, split into chunks.",
  }),
  formerPieces,
};
const ShouldNotify = Type.Boolean({
  description: "True if the document's readers should be notified.",
});
const notifyingFields = { ...document, isTold: ShouldNotify };

export const documentEvents = {
  "document.created": event(notifyingFields),
  /** A manager has uploaded a new version of the document's file. */
  "document.revised": event(notifyingFields),
  "document.updated": event(document),
  /** The file's text has been extracted, and can now be indexed for search. */
  "document.text_found": event(document),
  "document.deleted": event({ ...baseFields, formerPieces }),
};

const Title = line(140);
const Description = text(2_000);
const upload = {
  name: Type.String({
    format: "file-name",
    minLength: 1,
    maxLength: 200,
    examples: ["house-rules.pdf"],
    description:
      "The name of the file. Its extension is adjusted to the type that is detected from the content.",
  }),
  sha256: Sha256,
  tell: Type.Optional(
    Type.Boolean({
      default: true,
      description:
        "Whether to notify the document's readers. Send false when importing an archive, for example.",
    }),
  ),
};
const uploadLimits = { maxBytes: 10 * 1024 * 1024 };

export const documentActions = {
  createDocument: action({
    summary:
      "Add a document to a building, as a PDF or picture of up to 10 MB. Its readers are notified and can search its text",
    access: "manager",
    params: {
      id: Id,
      title: Title,
      kind: DocumentKindSchema,
      audience: Type.Optional(DocumentAudienceSchema),
      description: Type.Optional(Description),
      ...upload,
    },
    result: BuildingDocumentSchema,
    rest: creation("/buildings/{id}/documents", "/documents/{id}", {
      query: ["title", "kind", "audience", "description", "name", "tell"],
      perMinute: 60,
      upload: uploadLimits,
    }),
  }),
  listDocuments: action({
    summary: "List the documents of a building that the caller may read, newest first",
    access: "user",
    params: {
      id: Id,
      kind: Type.Optional(DocumentKindSchema),
      ...syncParams,
      ...pagingParams,
    },
    result: pageOf(BuildingDocumentSchema),
    rest: { method: "GET", path: "/buildings/{id}/documents" },
  }),
  getDocument: action({
    summary: "Show a document with a link to its file",
    access: "user",
    params: byId,
    result: BuildingDocumentSchema,
    rest: { method: "GET", path: "/documents/{id}" },
  }),
  updateDocument: action({
    summary: "Change the title, description or audience of a document",
    access: "manager",
    params: {
      id: Id,
      title: Type.Optional(Title),
      kind: Type.Optional(DocumentKindSchema),
      audience: Type.Optional(DocumentAudienceSchema),
      description: Type.Optional(nullable(Description)),
    },
    result: BuildingDocumentSchema,
    rest: { method: "PATCH", path: "/documents/{id}" },
  }),
  reviseDocument: action({
    summary: "Replace the file of a document; its previous files remain available",
    access: "manager",
    params: { id: Id, ...upload },
    result: BuildingDocumentSchema,
    rest: creation("/documents/{id}/revisions", "/documents/{id}", {
      query: ["name", "tell"],
      perMinute: 60,
      upload: uploadLimits,
    }),
  }),
  listDocumentRevisions: action({
    summary: "List all versions of a document, newest first",
    access: "user",
    params: { id: Id, ...pagingParams },
    result: pageOf(DocumentRevisionSchema),
    rest: { method: "GET", path: "/documents/{id}/revisions" },
  }),
  deleteDocument: action({
    summary: "Delete a document with all versions",
    access: "manager",
    worksWhenRetired: true,
    params: byId,
    rest: { method: "DELETE", path: "/documents/{id}", status: 204 },
  }),
  openFile: defineLinkDownload("a document", "/document-files/{token}"),
};
