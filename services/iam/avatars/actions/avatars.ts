/** Actions that upload, delete and serve profile pictures, and create links to them. */
import { implement } from "#shared/domain/implement";
import {
  createPictureToken,
  type PictureDoc,
  readPicture,
  servePicture,
} from "#shared/files/inline-pictures";
import { loadFileSecret } from "#shared/files/links";
import { SessionEndedError } from "../../errors.ts";
import { users } from "../../repository.ts";
import { avatars, canSeeAvatar } from "../avatars.ts";

const AVATAR_SIZE = { width: 256, height: 256 };
const buildAvatarUrl = (
  secret: string,
  avatar: Pick<PictureDoc, "_id" | "tag">,
  now: Date,
): string => `/api/v1/avatars/${createPictureToken(secret, avatar, now)}`;

export const putAvatar = implement(
  "iam.putAvatar",
  async ({ actor: { userId }, store, upload, now }) => {
    const avatar = await readPicture(upload, AVATAR_SIZE);
    const secret = await loadFileSecret(store.db);
    return store.inTransaction(async (tx) => {
      // Writes to the account too, so that this transaction conflicts with a concurrent deletion of the account.
      // Otherwise the picture could outlive the account.
      const { matchedCount } = await users(tx).updateOne(
        { _id: userId },
        { $set: { updatedAt: tx.now } },
      );
      if (matchedCount === 0) throw new SessionEndedError();
      await avatars(tx).updateOne({ _id: userId }, { $set: avatar }, { upsert: true });
      return { url: buildAvatarUrl(secret, { _id: userId, tag: avatar.tag }, now) };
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
    const requestedFilter = { _id: { $in: params.userIds } };
    const [avatarDocs, secret] = await Promise.all([
      avatars(db)
        .find(requestedFilter, { projection: { tag: 1 } })
        .toArray(),
      loadFileSecret(db),
    ]);
    const ownersFilter = { _id: { $in: avatarDocs.map(({ _id }) => _id) } };
    const owners = await users(db)
      .find(ownersFilter, { projection: { residencies: 1, roles: 1 } })
      .toArray();
    const visibleOwners = owners.filter((person) => canSeeAvatar(actor, person));
    return {
      items: avatarDocs
        .filter(({ _id }) => visibleOwners.some((person) => person._id === _id))
        .map((avatar) => ({
          userId: avatar._id,
          url: buildAvatarUrl(secret, avatar, now),
        })),
    };
  },
);

export const openAvatar = implement("iam.openAvatar", (context) =>
  servePicture(context, avatars(context.store.db), "avatar.webp"),
);
