/** Schemas for documents of a building. */
import Type from "typebox";
import { described, Id, nullable, oneOf, resource, Time } from "#shared/fields";
import { linkFields } from "#shared/files/file-links";

export const DocumentKindSchema = oneOf(
  "house_rules",
  "minutes",
  "manual",
  "contract",
  "other",
);
/**
 * Who can read a document. `residents` means everybody who lives or works in the building, and `owners` means the
 * owners of its units. Managers can read all documents.
 */
export const DocumentAudienceSchema = oneOf("residents", "owners", "managers");

const file = {
  revision: Type.Integer({
    description: "The version of the file. The first version is 1.",
  }),
  name: Type.String(),
  type: Type.String({ description: "Media type, detected from the content." }),
  bytes: Type.Integer(),
  sha256: Type.String({
    description: "SHA-256 of the stored file, in hexadecimal digits.",
  }),
  ...linkFields,
};

export const BuildingDocumentSchema = Type.Object({
  ...resource,
  buildingId: Id,
  kind: DocumentKindSchema,
  audience: DocumentAudienceSchema,
  title: Type.String(),
  description: nullable(Type.String()),
  text: described(
    oneOf("waiting", "found", "none"),
    "Whether the file's text can be searched. `found` means that it can, and `waiting` that the text is still being extracted. `none` means that the file has no text, as with a picture or a scan.",
  ),
  file: Type.Object(file),
});
export const DocumentRevisionSchema = Type.Object({
  id: Id,
  documentId: Id,
  ...file,
  createdAt: Time,
});
