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
import { type BookableDoc, changeBookable } from "../../resources/resource.ts";
import { pictures, prepareView } from "../pictures.ts";

const BOX = { width: 640, height: 480 };

type Context = Pick<
  ActionContext<"booking.deletePicture">,
  "params" | "actor" | "ifMatch" | "store"
>;

/** @throws NotFoundError, VersionMismatchError */
const replacePicture = (
  { params: { id: _id }, actor, ifMatch, store }: Context,
  picture: Omit<PictureDoc, "_id"> | null,
): Promise<BookableDoc> =>
  store.inTransaction(async (tx) => {
    const old = await resources(tx).findOne({ _id });
    if (!old || !isManagerOf(actor, old.buildingId))
      throw new NotFoundError("The resource");
    checkVersion(old, ifMatch);
    if (picture)
      await pictures(tx).updateOne({ _id }, { $set: picture }, { upsert: true });
    else await pictures(tx).deleteOne({ _id });
    const next = { ...changeBookable(old, {}, tx.now), pictureTag: picture?.tag ?? null };
    const { pictureTag, version, updatedAt } = next;
    await resources(tx).updateOne({ _id }, { $set: { pictureTag, version, updatedAt } });
    publishResource(tx, next);
    return next;
  });

export const putPicture = implement("booking.putPicture", async (context) => {
  const view = await prepareView(context);
  return view(await replacePicture(context, await readPicture(context.upload, BOX)));
});

export const deletePicture = implement("booking.deletePicture", async (context) => {
  await replacePicture(context, null);
  return {};
});

export const openPicture = implement("booking.openPicture", (context) =>
  servePicture(context, pictures(context.store.db), "picture.webp"),
);
