/** The files that are attached to tickets, such as photos. */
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
  /** The user who uploaded the file, or null if that user has deleted their account. */
  uploaderId: string | null;
  /** Set if staff have addressed the file to a reporter who has moved out, too. */
  toFormerReporter?: true;
}

export const ATTACHMENTS = "attachments";
export const attachments = declareCollection<AttachmentDoc>(ATTACHMENTS);
/** The URL path under which the signed download links for attachments are served. */
export const FILE_LINK_PATH = "/ticket-files";

export const viewAttachment = viewOf(
  AttachmentSchema,
  (doc: AttachmentDoc, names: Names, links: ReturnType<typeof createFileLinker>) => ({
    uploaderName: names.person(doc.uploaderId),
    ...links(doc._id, doc),
  }),
);
