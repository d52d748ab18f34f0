/** Stores, links and deletes the photos of listings. */

import type { Db } from "mongodb";
import { type JobKind, type Tx, untilDone } from "#backbone";
import type { ResourceDoc } from "#shared/fields";
import { deleteFileContent, type FileMetadata } from "#shared/files/file";
import { createFileLinker, loadFileSecret } from "#shared/files/links";
import { declareCollection } from "#shared/mongo/collection";
import { viewOf } from "#shared/view";
import { PhotoSchema } from "./schemas.ts";

export const MAX_PHOTOS = 10;
/** The total size of the photos that a provider may store while they are not verified. */
export const MAX_UNVERIFIED_PHOTO_BYTES = 250 * 2 ** 20;
export const PHOTOS = "photos";
export const photos = declareCollection<PhotoDoc>(PHOTOS);
/** The URL path under which the signed links to photos are served. */
export const PHOTO_LINK_PATH = "/listing-photos";

export interface PhotoDoc extends ResourceDoc, FileMetadata {
  listingId: string;
  providerId: string;
}

export const viewPhoto = viewOf(
  PhotoSchema,
  (doc: PhotoDoc, buildLinks: ReturnType<typeof createFileLinker>) =>
    buildLinks(doc._id, doc),
);

/**
 * Loads the first photo of each listing with one query. Returns a function that gives the thumbnail URL for a listing's
 * id, or null if the listing has no photo.
 */
export async function loadCoverUrls(
  db: Db,
  now: Date,
  listingIds: readonly string[],
): Promise<(listingId: string) => string | null> {
  const buildLinks = createFileLinker(PHOTO_LINK_PATH, await loadFileSecret(db), now);
  const filter = { listingId: { $in: [...listingIds] } };
  const newestFirst = await photos(db)
    .find(filter, { sort: { _id: -1 } })
    .toArray();
  // A later entry of a `Map` replaces an earlier entry with the same key, so each listing ends up with its oldest
  // photo.
  const covers = new Map(newestFirst.map((photo) => [photo.listingId, photo]));
  return (listingId) => {
    const cover = covers.get(listingId);
    return cover ? buildLinks(cover._id, cover).thumbnailUrl : null;
  };
}

const DROP_PHOTO_JOB = "drop-photo";

/** Deletes the records of the matching photos. A background job deletes each photo's file after the commit. */
export async function deletePhotos(
  tx: Tx<"marketplace">,
  filter: Partial<Pick<PhotoDoc, "_id" | "providerId">>,
): Promise<void> {
  for (const { _id: id } of await photos(tx).find(filter).toArray()) {
    await photos(tx).deleteOne({ _id: id });
    await tx.schedule({ kind: DROP_PHOTO_JOB, key: id, data: { id } });
  }
}

export const dropPhotoJob: JobKind<"marketplace", { id: string }> = {
  kind: DROP_PHOTO_JOB,
  run: async ({ data: { id } }, { store }) => {
    await deleteFileContent(store.db, id);
    return async () => {};
  },
  ...untilDone,
};
