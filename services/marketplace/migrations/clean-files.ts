/** Removes the hidden data from the photos and documents that earlier releases have stored. */
import { createFileCleaning } from "#shared/files/migrations/clean-stored-files";
import { photos } from "../listings/photos.ts";
import { DOCUMENT_BUCKET, documents } from "../repository.ts";

export const photoCleaning = createFileCleaning<"marketplace">({
  findRecord: (db, _id) => photos(db).findOne({ _id }),
  updateRecord: (tx, _id, $set) => photos(tx).findOneAndUpdate({ _id }, { $set }),
});

export const documentCleaning = createFileCleaning<"marketplace">({
  bucket: DOCUMENT_BUCKET,
  findRecord: (db, _id) => documents(db).findOne({ _id }),
  updateRecord: (tx, _id, $set) => documents(tx).findOneAndUpdate({ _id }, { $set }),
});
