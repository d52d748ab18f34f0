/** Profile pictures: set, link, show, delete. */
import { createHash } from "node:crypto";
import { Readable } from "node:stream";
import { Binary } from "mongodb";
import { MalformedUploadError } from "#backbone/basics";
import { implement } from "#shared/domain/implement";
import { FileLinkError } from "#shared/files/errors";
import { fileSecret, fileToken, readFileToken } from "#shared/files/links";
import { smallPicture } from "#shared/files/pictures";
import { readAll } from "#shared/files/stream";
import { SessionEndedError } from "../../errors.ts";
import { users } from "../../repository.ts";
import { avatars, isNeighbour } from "../avatars.ts";

const BOX = { width: 256, height: 256 };
const urlOf = (secret: string, userId: string, now: Date): string =>
  `/api/v1/avatars/${fileToken(secret, userId, false, now)}`;

export const putAvatar = implement(
  "iam.putAvatar",
  async ({ actor: { userId }, store, upload, now }) => {
    if (!upload) throw new MalformedUploadError();
    const picture = await smallPicture(await readAll(upload), BOX, "webp", "cover");
    const tag = createHash("sha256").update(picture).digest("hex");
    const secret = await fileSecret(store.db);
    return store.inTransaction(async (tx) => {
      // Changes the account too, so that no picture remains if the account is deleted at the same moment.
      const { matchedCount } = await users(tx).updateOne(
        { _id: userId },
        { $set: { updatedAt: tx.now } },
      );
      if (matchedCount === 0) throw new SessionEndedError();
      const change = { $set: { picture: new Binary(picture), tag } };
      await avatars(tx).updateOne({ _id: userId }, change, { upsert: true });
      return { url: urlOf(secret, userId, now) };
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
        .find(asked, { projection: { _id: 1 } })
        .toArray(),
      fileSecret(db),
    ]);
    const shown = { _id: { $in: known.map(({ _id }) => _id) } };
    const people = await users(db)
      .find(shown, { projection: { residencies: 1, roles: 1 } })
      .toArray();
    const neighbours = people.filter((person) => isNeighbour(actor, person));
    return {
      items: neighbours.map(({ _id: userId }) => ({
        userId,
        url: urlOf(secret, userId, now),
      })),
    };
  },
);

export const openAvatar = implement(
  "iam.openAvatar",
  async ({ params, store: { db }, now, sendFile }) => {
    const { id } = readFileToken(await fileSecret(db), params.token, now);
    const avatar = await avatars(db).findOne({ _id: id });
    if (!avatar) throw new FileLinkError();
    const picture = Buffer.from(avatar.picture.buffer);
    sendFile({
      name: "avatar.webp",
      type: "image/webp",
      bytes: picture.length,
      etag: avatar.tag,
      shared: true,
    });
    return Readable.from([picture]);
  },
);
