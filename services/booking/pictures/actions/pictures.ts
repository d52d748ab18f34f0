import { checkVersion, NotFoundError } from "#backbone/basics";
import { isManagerOf } from "#shared/actor";
import { type ActionContext, implement } from "#shared/domain/implement";
import {
  type PictureDoc,
  readPicture,
  servePicture,
} from "#shared/files/inline-pictures";
import { publishResource } from "../../events.ts";
import { resources } from "../../repository.ts";
import {
  applyResourceChanges,
  type BookableResourceDoc,
} from "../../resources/resource.ts";
import { createResourceViewer, pictures } from "../pictures.ts";

const PICTURE_SIZE = { width: 640, height: 480 };

type Context = Pick<
  ActionContext<"booking.deletePicture">,
  "params" | "actor" | "ifMatch" | "store"
>;

/**
 * Stores the resource's new picture, or deletes the picture if `picture` is null.
 * @throws NotFoundError, VersionMismatchError
 */
const replacePicture = (
  { params: { id: _id }, actor, ifMatch, store }: Context,
  picture: Omit<PictureDoc, "_id"> | null,
): Promise<BookableResourceDoc> =>
  store.inTransaction(async (tx) => {
    const before = await resources(tx).findOne({ _id });
    if (!before || !isManagerOf(actor, before.buildingId))
      throw new NotFoundError("The resource");
    checkVersion(before, ifMatch);
    if (picture)
      await pictures(tx).updateOne({ _id }, { $set: picture }, { upsert: true });
    else await pictures(tx).deleteOne({ _id });
    const after = {
      ...applyResourceChanges(before, {}, tx.now),
      pictureTag: picture?.tag ?? null,
    };
    const { pictureTag, version, updatedAt } = after;
    await resources(tx).updateOne({ _id }, { $set: { pictureTag, version, updatedAt } });
    publishResource(tx, after);
    return after;
  });

export const putPicture = implement("booking.putPicture", async (context) => {
  const view = await createResourceViewer(context);
  return view(
    await replacePicture(context, await readPicture(context.upload, PICTURE_SIZE)),
  );
});

export const deletePicture = implement("booking.deletePicture", async (context) => {
  await replacePicture(context, null);
  return {};
});

export const openPicture = implement("booking.openPicture", (context) =>
  servePicture(context, pictures(context.store.db), "picture.webp"),
);
