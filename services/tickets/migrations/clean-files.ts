/** Removes the hidden data from the attachments that earlier releases have stored. */
import { createFileCleaning } from "#shared/files/migrations/clean-stored-files";
import { type AttachmentDoc, attachments } from "../attachments.ts";

export const attachmentCleaning = createFileCleaning<"tickets", AttachmentDoc>({
  findRecord: (db, _id) => attachments(db).findOne({ _id }),
  findPaths: ({ _id, ticketId }) => [`/tickets/${ticketId}/attachments/${_id}`],
  updateRecord: (tx, _id, $set) => attachments(tx).findOneAndUpdate({ _id }, { $set }),
});
