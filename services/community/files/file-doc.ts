/** A file of a post, comment or message as it is stored. */
import type { FileFacts } from "#shared/files/file";
import type { ContentType } from "../texts/content.ts";

/** The text that a file belongs to. */
export interface FileSubject {
  type: ContentType;
  id: string;
}

export interface FileDoc extends FileFacts {
  _id: string;
  /** null: a former resident. */
  ownerId: string | null;
  /** null: the file is unused. */
  subject: FileSubject | null;
  /** Id under which the content is stored, if several posts share it. Absent: that of the file. */
  contentId?: string;
  createdAt: Date;
}
