import { NotFoundError } from "#backbone/basics";
import { implement } from "#shared/domain/implement";
import { viewNotification } from "../model.ts";
import { notifications, readingOf } from "../repository.ts";

/** Badges show no higher number, and counting further would become slow. */
const MOST = 999;

const filterUnread = (userId: string) =>
  ({ userId, channel: "in_app", readAt: null, blank: { $exists: false } }) as const;

export const countUnread = implement(
  "notifications.countUnread",
  async ({ actor, store: { db } }) => {
    const unread = filterUnread(actor.userId);
    return {
      notifications: await notifications(db).countDocuments(unread, { limit: MOST }),
    };
  },
);

export const read = implement("notifications.read", async ({ params, actor, store }) => {
  const view = viewNotification(await readingOf(store.db, actor.userId));
  return store.inTransaction(async (tx) => {
    const own = { _id: params.id, userId: actor.userId, channel: "in_app" as const };
    const doc = await notifications(tx).findOne(own);
    if (!doc) throw new NotFoundError("The notification");
    if (doc.readAt) return view(doc);
    await notifications(tx).updateOne(own, {
      $set: { readAt: tx.now, updatedAt: tx.now },
    });
    return view({ ...doc, readAt: tx.now });
  });
});

export const readAll = implement("notifications.readAll", ({ actor, store }) =>
  store.inTransaction(async (tx) => {
    const unread = filterUnread(actor.userId);
    const { modifiedCount } = await notifications(tx).updateMany(unread, {
      $set: { readAt: tx.now, updatedAt: tx.now },
    });
    return { updated: modifiedCount };
  }),
);
