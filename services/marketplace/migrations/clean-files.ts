/** Removes the hidden data from the photos and documents that earlier releases have stored. */
import { createFileCleaning } from "#shared/files/migrations/clean-stored-files";
import type { DocumentDoc } from "../documents/model.ts";
import { type PhotoDoc, photos } from "../listings/photos.ts";
import { DOCUMENT_BUCKET, documents } from "../repository.ts";

export const photoCleaning = createFileCleaning<"marketplace", PhotoDoc>({
  findRecord: (db, _id) => photos(db).findOne({ _id }),
  findPaths: ({ _id, listingId }) => [`/listings/${listingId}/photos/${_id}`],
  updateRecord: (tx, _id, $set) => photos(tx).findOneAndUpdate({ _id }, { $set }),
});

export const documentCleaning = createFileCleaning<"marketplace", DocumentDoc>({
  bucket: DOCUMENT_BUCKET,
  findRecord: (db, _id) => documents(db).findOne({ _id }),
  findPaths: ({ _id, providerId }) => [`/providers/${providerId}/documents/${_id}`],
  updateRecord: (tx, _id, $set) => documents(tx).findOneAndUpdate({ _id }, { $set }),
});
