/** Attachments of tickets. */
import type { Names } from "#shared/directory/names";
import type { ResourceDoc } from "#shared/fields";
import type { FileMetadata } from "#shared/files/file";
import type { createFileLinker } from "#shared/files/links";
import { declareCollection } from "#shared/mongo/collection";
import { viewOf } from "#shared/view";
import { AttachmentSchema } from "./schemas.ts";

export const MAX_ATTACHMENTS = 20;

export interface AttachmentDoc extends ResourceDoc, FileMetadata {
  ticketId: string;
  /** null: a former resident. */
  uploaderId: string | null;
}

export const ATTACHMENTS = "attachments";
export const attachments = declareCollection<AttachmentDoc>(ATTACHMENTS);
/** Path of the links. */
export const LINKS = "/ticket-files";

export const viewAttachment = viewOf(
  AttachmentSchema,
  (doc: AttachmentDoc, names: Names, links: ReturnType<typeof createFileLinker>) => ({
    uploaderName: names.person(doc.uploaderId),
    ...links(doc._id, doc),
  }),
);
