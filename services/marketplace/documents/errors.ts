import { at, conflict, invalid } from "#backbone/basics";

export const DocumentTypeError = invalid(
  "DOCUMENT_TYPE",
  (found: string | undefined) =>
    `Documents must be PDF, JPEG, PNG or WebP files; this is ${found ?? "another type"}.`,
);
export const DocumentExpiredError = invalid(
  "DOCUMENT_EXPIRED",
  "This document has already expired.",
  at("/expiresAt", "must be in the future"),
);
export const TooManyDocumentsError = conflict(
  "DOCUMENTS_TOO_MANY",
  (most: number) =>
    `A provider can have at most ${most} documents. Delete old ones first.`,
);
