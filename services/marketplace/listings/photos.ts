/** Photos of services. */

import type { Db } from "mongodb";
import { dropFile, type FileFacts } from "../../../mixins/files/file.ts";
import { fileSecret, linksOf } from "../../../mixins/files/links.ts";
import { type JobKind, untilDone } from "../../../mixins/jobs/job.ts";
import type { ResourceDoc } from "../../../mixins/kit/fields.ts";
import { viewOf } from "../../../mixins/kit/view.ts";
import type { Tx } from "../../../mixins/outbox/transaction.ts";
import { PhotoSchema } from "./schemas.ts";

export const MAX_PHOTOS = 10;
export const PHOTOS = "photos";
/** Path of the links. */
export const LINKS = "/listing-photos";

export interface PhotoDoc extends ResourceDoc, FileFacts {
  listingId: string;
  providerId: string;
}
export const photos = (db: Db) => db.collection<PhotoDoc>(PHOTOS);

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
  const photos = tx.collection<PhotoDoc>(PHOTOS);
  for (const { _id: id } of await photos.find(whose).toArray()) {
    await photos.deleteOne({ _id: id });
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
