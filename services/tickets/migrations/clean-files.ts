/** Removes the hidden data from the attachments that earlier releases have stored. */
import { createFileCleaning } from "#shared/files/migrations/clean-stored-files";
import { attachments } from "../attachments.ts";

export const attachmentCleaning = createFileCleaning<"tickets">({
  findRecord: (db, _id) => attachments(db).findOne({ _id }),
  updateRecord: (tx, _id, $set) => attachments(tx).findOneAndUpdate({ _id }, { $set }),
});
