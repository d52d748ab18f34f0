/** Photos of a service, visible to everybody who can see it. */

import { MalformedUploadError, NotFoundError, newId } from "#backbone/basics";
import type { Actor } from "#shared/actor";
import { implement } from "#shared/domain/implement";
import { FileLinkError, PictureUnreadableError } from "#shared/files/errors";
import { dropFile, storeFile } from "#shared/files/file";
import { fileSecret, linksOf, readFileToken } from "#shared/files/links";
import { serveFile } from "#shared/files/serve";
import { readAll } from "#shared/files/stream";
import { findPage } from "#shared/mongo/find-page";
import { hasRoom } from "#shared/mongo/limits";
import { save } from "#shared/mongo/save";
import { TooManyPhotosError } from "../listings/errors.ts";
import { canSee, type ListingDoc } from "../listings/model.ts";
import {
  deletePhotos,
  LINKS,
  MAX_PHOTOS,
  type PhotoDoc,
  photos,
  viewPhoto,
} from "../listings/photos.ts";
import { checkOwner } from "../providers/model.ts";
import {
  findVisible,
  LISTING,
  listings,
  type MarketTx,
  readForChange,
} from "../repository.ts";

const seenBy = (actor: Actor) => (listing: ListingDoc) => canSee(listing, actor);

/** Stores the file first, outside of the transaction that writes the photo and makes it visible. */
export const createPhoto = implement("marketplace.createPhoto", async (context) => {
  const { params, actor, ifMatch, store, now, upload } = context;
  const { id: listingId } = params;
  if (!upload || !params.sha256) throw new MalformedUploadError();
  const listing = await findVisible(store.db, LISTING, listingId, seenBy(actor));
  checkOwner(listing, actor);
  const links = linksOf(LINKS, await fileSecret(store.db), now);
  const _id = newId();
  try {
    const file = await storeFile(store.db, _id, params.name, await readAll(upload));
    if (file.smallBytes === undefined) throw new PictureUnreadableError();
    const stamp = { version: 1, createdAt: now, updatedAt: now };
    const photo: PhotoDoc = {
      _id,
      listingId,
      providerId: listing.providerId,
      ...file,
      ...stamp,
    };
    return await store.inTransaction(async (tx: MarketTx) => {
      const before = await readForChange(
        tx,
        LISTING,
        { id: listingId, actor, ifMatch },
        canSee,
      );
      await save(tx, listings, before, {});
      const all = photos(tx);
      const limit = { collection: photos, per: { listingId }, most: MAX_PHOTOS };
      if (!(await hasRoom(tx, limit))) throw new TooManyPhotosError(MAX_PHOTOS);
      await all.insertOne(photo);
      return viewPhoto(photo, links);
    });
  } catch (error) {
    await dropFile(store.db, _id);
    throw error;
  }
});

export const listPhotos = implement(
  "marketplace.listPhotos",
  async ({ params, actor, store: { db }, now }) => {
    const { _id: listingId } = await findVisible(db, LISTING, params.id, seenBy(actor));
    const links = linksOf(LINKS, await fileSecret(db), now);
    return findPage(photos(db), { listingId }, params, (photo) =>
      viewPhoto(photo, links),
    );
  },
);

export const deletePhoto = implement(
  "marketplace.deletePhoto",
  async ({ params, actor, store }) => {
    const { id: listingId, photoId: _id } = params;
    checkOwner(await findVisible(store.db, LISTING, listingId, seenBy(actor)), actor);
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
  const { id, small } = readFileToken(await fileSecret(store.db), params.token, now);
  const photo = await photos(store.db).findOne({ _id: id });
  if (!photo) throw new FileLinkError();
  return serveFile(context, id, photo, { small, shared: true });
});
