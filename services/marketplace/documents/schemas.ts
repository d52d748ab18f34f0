/** Schemas for the documents that providers upload, such as a trade licence or proof of insurance. */

import Type from "typebox";
import { described, Id, nullable, oneOf, resource, Time } from "#shared/fields";
import { FileName, Sha256 } from "#shared/files/file-links";

export const DocumentKindSchema = oneOf("trade_licence", "insurance", "other");
export const MAX_BYTES = 10 * 1024 * 1024;

export const uploadFields = {
  kind: DocumentKindSchema,
  expiresAt: Type.Optional(
    described(
      Time,
      "When the document expires. The provider is reminded 30 days earlier, and is suspended at this time unless a newer document of the same kind replaces it.",
    ),
  ),
  name: Type.Optional(FileName),
  sha256: Sha256,
};

export const DocumentSchema = Type.Object({
  ...resource,
  providerId: Id,
  kind: DocumentKindSchema,
  name: Type.String(),
  type: Type.String({ description: "Media type, detected from the content." }),
  bytes: Type.Integer(),
  sha256: Type.String(),
  expiresAt: nullable(Time),
});
