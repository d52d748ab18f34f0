/** Profile pictures: set, link, show, delete. */
import { implement } from "#shared/domain/implement";
import {
  type PictureDoc,
  pictureToken,
  readPicture,
  servePicture,
} from "#shared/files/inline-pictures";
import { fileSecret } from "#shared/files/links";
import { SessionEndedError } from "../../errors.ts";
import { users } from "../../repository.ts";
import { avatars, isNeighbour } from "../avatars.ts";

const BOX = { width: 256, height: 256 };
const urlOf = (
  secret: string,
  avatar: Pick<PictureDoc, "_id" | "tag">,
  now: Date,
): string => `/api/v1/avatars/${pictureToken(secret, avatar, now)}`;

export const putAvatar = implement(
  "iam.putAvatar",
  async ({ actor: { userId }, store, upload, now }) => {
    const avatar = await readPicture(upload, BOX);
    const secret = await fileSecret(store.db);
    return store.inTransaction(async (tx) => {
      // Changes the account too, so that no picture remains if the account is deleted at the same moment.
      const { matchedCount } = await users(tx).updateOne(
        { _id: userId },
        { $set: { updatedAt: tx.now } },
      );
      if (matchedCount === 0) throw new SessionEndedError();
      await avatars(tx).updateOne({ _id: userId }, { $set: avatar }, { upsert: true });
      return { url: urlOf(secret, { _id: userId, tag: avatar.tag }, now) };
    });
  },
);

export const deleteAvatar = implement(
  "iam.deleteAvatar",
  async ({ actor: { userId }, store }) => {
    await store.inTransaction((tx) => avatars(tx).deleteOne({ _id: userId }));
    return {};
  },
);

export const linkAvatars = implement(
  "iam.linkAvatars",
  async ({ params, actor, store: { db }, now }) => {
    const asked = { _id: { $in: params.userIds } };
    const [known, secret] = await Promise.all([
      avatars(db)
        .find(asked, { projection: { tag: 1 } })
        .toArray(),
      fileSecret(db),
    ]);
    const shown = { _id: { $in: known.map(({ _id }) => _id) } };
    const people = await users(db)
      .find(shown, { projection: { residencies: 1, roles: 1 } })
      .toArray();
    const neighbours = people.filter((person) => isNeighbour(actor, person));
    return {
      items: known
        .filter(({ _id }) => neighbours.some((person) => person._id === _id))
        .map((avatar) => ({ userId: avatar._id, url: urlOf(secret, avatar, now) })),
    };
  },
);

export const openAvatar = implement("iam.openAvatar", (context) =>
  servePicture(context, avatars(context.store.db), "avatar.webp"),
);
