import { NotFoundError } from "#backbone/basics";
import { implement } from "#shared/domain/implement";
import { viewNotification } from "../model.ts";
import { loadReaderLocale, notifications } from "../repository.ts";

/** Counting stops at this number, because badges show no higher number and counting further would be slow. */
const MAX_UNREAD_COUNT = 999;

const buildUnreadFilter = (userId: string) =>
  ({ userId, channel: "in_app", readAt: null, blank: { $exists: false } }) as const;

export const countUnread = implement(
  "notifications.countUnread",
  async ({ actor, store: { db } }) => {
    const unreadFilter = buildUnreadFilter(actor.userId);
    return {
      notifications: await notifications(db).countDocuments(unreadFilter, {
        limit: MAX_UNREAD_COUNT,
      }),
    };
  },
);

export const read = implement("notifications.read", async ({ params, actor, store }) => {
  const view = viewNotification(await loadReaderLocale(store.db, actor.userId));
  return store.inTransaction(async (tx) => {
    const ownFilter = {
      _id: params.id,
      userId: actor.userId,
      channel: "in_app" as const,
    };
    const doc = await notifications(tx).findOne(ownFilter);
    if (!doc) throw new NotFoundError("The notification");
    if (doc.readAt) return view(doc);
    await notifications(tx).updateOne(ownFilter, {
      $set: { readAt: tx.now, updatedAt: tx.now },
    });
    return view({ ...doc, readAt: tx.now });
  });
});

export const readAll = implement("notifications.readAll", ({ actor, store }) =>
  store.inTransaction(async (tx) => {
    const unreadFilter = buildUnreadFilter(actor.userId);
    const { modifiedCount } = await notifications(tx).updateMany(unreadFilter, {
      $set: { readAt: tx.now, updatedAt: tx.now },
    });
    return { updated: modifiedCount };
  }),
);
