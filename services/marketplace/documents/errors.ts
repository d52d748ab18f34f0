import { at, conflict, invalid } from "#backbone/basics";

export const DocumentTypeError = invalid(
  "DOCUMENT_TYPE",
  (detectedType: string | undefined) =>
    `Documents must be PDF, JPEG, PNG or WebP files; this is ${detectedType ?? "another type"}.`,
);
export const DocumentExpiredError = invalid(
  "DOCUMENT_EXPIRED",
  "This document has already expired.",
  at("/expiresAt", "must be in the future"),
);
export const TooManyDocumentsError = conflict(
  "DOCUMENTS_TOO_MANY",
  (maxDocuments: number) =>
    `A provider can have at most ${maxDocuments} documents. Delete old ones first.`,
);
