/** Actions for the photos of a listing. Everybody who can see the listing can see its photos. */

import { MalformedUploadError, NotFoundError, newId } from "#backbone/basics";
import type { Actor } from "#shared/actor";
import { implement } from "#shared/domain/implement";
import { FileLinkError, PictureUnreadableError } from "#shared/files/errors";
import { deleteFileContent, storeFile } from "#shared/files/file";
import { createFileLinker, loadFileSecret, readFileToken } from "#shared/files/links";
import { serveFile } from "#shared/files/serve";
import { readAll } from "#shared/files/stream";
import { findPage } from "#shared/mongo/find-page";
import { canAddWithinLimit } from "#shared/mongo/limits";
import { save } from "#shared/mongo/save";
import { TooManyPhotosError } from "../listings/errors.ts";
import { canSee, type ListingDoc } from "../listings/model.ts";
import {
  deletePhotos,
  MAX_PHOTOS,
  MAX_UNVERIFIED_PHOTO_BYTES,
  PHOTO_LINK_PATH,
  type PhotoDoc,
  photos,
  viewPhoto,
} from "../listings/photos.ts";
import { checkOwner } from "../providers/model.ts";
import {
  findVisible,
  LISTING,
  listings,
  loadForChange,
  type MarketTx,
  providers,
} from "../repository.ts";

const isVisibleTo = (actor: Actor) => (listing: ListingDoc) => canSee(listing, actor);

/**
 * Adds a photo to a listing. The file is stored first, outside the transaction, and is deleted again if the transaction
 * that inserts the photo's record fails.
 */
export const createPhoto = implement("marketplace.createPhoto", async (context) => {
  const { params, actor, ifMatch, store, now, upload } = context;
  const { id: listingId } = params;
  if (!upload || !params.sha256) throw new MalformedUploadError();
  const listing = await findVisible(store.db, LISTING, listingId, isVisibleTo(actor));
  checkOwner(listing, actor);
  const buildLinks = createFileLinker(
    PHOTO_LINK_PATH,
    await loadFileSecret(store.db),
    now,
  );
  const _id = newId();
  try {
    const file = await storeFile(store.db, _id, params.name, await readAll(upload));
    if (file.smallBytes === undefined) throw new PictureUnreadableError();
    const initialFields = { version: 1, createdAt: now, updatedAt: now };
    const photo: PhotoDoc = {
      _id,
      listingId,
      providerId: listing.providerId,
      ...file,
      ...initialFields,
    };
    return await store.inTransaction(async (tx: MarketTx) => {
      const before = await loadForChange(
        tx,
        LISTING,
        { id: listingId, actor, ifMatch },
        canSee,
      );
      await save(tx, listings, before, {});
      const photoCollection = photos(tx);
      const limit = { collection: photos, per: { listingId }, most: MAX_PHOTOS };
      if (!(await canAddWithinLimit(tx, limit))) throw new TooManyPhotosError(MAX_PHOTOS);
      await checkStorageLimit(tx, photo);
      photoCollection.later.insertOne(photo);
      return viewPhoto(photo, buildLinks);
    });
  } catch (error) {
    await deleteFileContent(store.db, _id);
    throw error;
  }
});

/** Anybody can apply as a provider, so the photos of a provider who is not verified have a total limit. */
async function checkStorageLimit(
  tx: MarketTx,
  { providerId, bytes }: PhotoDoc,
): Promise<void> {
  if (await providers(tx).findOne({ _id: providerId, status: "verified" })) return;
  await tx.lock(`photos/${providerId}`);
  const stored = await photos(tx)
    .find({ providerId }, { projection: { bytes: 1 } })
    .toArray();
  if (
    stored.reduce((sum, photo) => sum + photo.bytes, bytes) > MAX_UNVERIFIED_PHOTO_BYTES
  )
    throw new TooManyPhotosError({ bytes: MAX_UNVERIFIED_PHOTO_BYTES });
}

export const listPhotos = implement(
  "marketplace.listPhotos",
  async ({ params, actor, store: { db }, now }) => {
    const { _id: listingId } = await findVisible(
      db,
      LISTING,
      params.id,
      isVisibleTo(actor),
    );
    const buildLinks = createFileLinker(PHOTO_LINK_PATH, await loadFileSecret(db), now);
    return findPage(photos(db), { listingId }, params, (photo) =>
      viewPhoto(photo, buildLinks),
    );
  },
);

export const deletePhoto = implement(
  "marketplace.deletePhoto",
  async ({ params, actor, store }) => {
    const { id: listingId, photoId: _id } = params;
    checkOwner(
      await findVisible(store.db, LISTING, listingId, isVisibleTo(actor)),
      actor,
    );
    await store.inTransaction(async (tx) => {
      if (!(await photos(tx).findOne({ _id, listingId })))
        throw new NotFoundError("The photo");
      await deletePhotos(tx, { _id });
    });
    return {};
  },
);

export const openPhoto = implement("marketplace.openPhoto", async (context) => {
  const { params, store, now } = context;
  const { id, thumbnail: isThumbnail } = readFileToken(
    await loadFileSecret(store.db),
    params.token,
    now,
  );
  const photo = await photos(store.db).findOne({ _id: id });
  if (!photo) throw new FileLinkError();
  return serveFile(context, id, photo, { thumbnail: isThumbnail, shared: true });
});
