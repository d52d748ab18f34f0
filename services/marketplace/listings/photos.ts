/** Photos of services. */

import type { Db } from "mongodb";
import { type JobKind, type Tx, untilDone } from "#backbone";
import type { ResourceDoc } from "#shared/fields";
import { dropFile, type FileFacts } from "#shared/files/file";
import { fileSecret, linksOf } from "#shared/files/links";
import { declareCollection } from "#shared/mongo/collection";
import { viewOf } from "#shared/view";
import { PhotoSchema } from "./schemas.ts";

export const MAX_PHOTOS = 10;
export const PHOTOS = "photos";
export const photos = declareCollection<PhotoDoc>(PHOTOS);
/** Path of the links. */
export const LINKS = "/listing-photos";

export interface PhotoDoc extends ResourceDoc, FileFacts {
  listingId: string;
  providerId: string;
}

export const viewPhoto = viewOf(
  PhotoSchema,
  (doc: PhotoDoc, links: ReturnType<typeof linksOf>) => links(doc._id, doc),
);

/** The thumbnail of each service's first photo, with a single query. */
export async function coversOf(
  db: Db,
  now: Date,
  listingIds: readonly string[],
): Promise<(listingId: string) => string | null> {
  const links = linksOf(LINKS, await fileSecret(db), now);
  const ofThese = { listingId: { $in: [...listingIds] } };
  const newestFirst = await photos(db)
    .find(ofThese, { sort: { _id: -1 } })
    .toArray();
  // The oldest photo overwrites the newer ones.
  const covers = new Map(newestFirst.map((photo) => [photo.listingId, photo]));
  return (listingId) => {
    const cover = covers.get(listingId);
    return cover ? links(cover._id, cover).thumbnailUrl : null;
  };
}

const DROP = "drop-photo";

/** Removes the photos. Their files are deleted after the commit. */
export async function deletePhotos(
  tx: Tx<"marketplace">,
  whose: Partial<Pick<PhotoDoc, "_id" | "providerId">>,
): Promise<void> {
  for (const { _id: id } of await photos(tx).find(whose).toArray()) {
    await photos(tx).deleteOne({ _id: id });
    await tx.schedule({ kind: DROP, key: id, data: { id } });
  }
}

export const dropPhoto: JobKind<"marketplace", { id: string }> = {
  kind: DROP,
  run: async ({ data: { id } }, { store }) => {
    await dropFile(store.db, id);
    return async () => {};
  },
  ...untilDone,
};
