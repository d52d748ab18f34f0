import type { Filter } from "mongodb";
import type { Static } from "typebox";
import type { Tx } from "#backbone";
import { NotFoundError } from "#backbone/basics";
import { implement } from "#shared/domain/implement";
import { buildInAppFilter, type NotificationDoc, viewNotification } from "../model.ts";
import { loadReaderLocale, notifications } from "../repository.ts";
import type { UnreadSubjectSchema } from "../schemas.ts";
import { ALERT_TEMPLATES, TEMPLATE_NAMES } from "../templates/templates.ts";

/** Counting stops at this number, because badges show no higher number and counting further would be slow. */
const MAX_UNREAD_COUNT = 999;

const buildUnreadFilter = (userId: string) =>
  ({ ...buildInAppFilter(userId), readAt: null, blank: { $exists: false } }) as const;

const buildSubjectsFilter = (userId: string): Filter<NotificationDoc> => ({
  ...buildUnreadFilter(userId),
  template: { $in: TEMPLATE_NAMES, $nin: [...ALERT_TEMPLATES] },
  subject: { $ne: null },
});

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

export const listUnreadSubjects = implement(
  "notifications.listUnreadSubjects",
  async ({ actor, store: { db } }) => ({
    items: await notifications(db)
      .aggregate<Static<typeof UnreadSubjectSchema>>([
        { $match: buildSubjectsFilter(actor.userId) },
        { $sort: { _id: -1 } },
        { $limit: MAX_UNREAD_COUNT },
        {
          $group: {
            _id: { type: "$subject.type", id: "$subject.id" },
            count: { $sum: 1 },
            hasReply: { $max: { $eq: ["$template", "ticket_commented"] } },
          },
        },
        { $project: { _id: 0, type: "$_id.type", id: "$_id.id", count: 1, hasReply: 1 } },
      ])
      .toArray(),
  }),
);

export const read = implement("notifications.read", async ({ params, actor, store }) => {
  const view = viewNotification(await loadReaderLocale(store.db, actor.userId));
  return store.inTransaction(async (tx) => {
    const ownFilter = { _id: params.id, ...buildInAppFilter(actor.userId) };
    const doc = await notifications(tx).findOne(ownFilter);
    if (!doc) throw new NotFoundError("The notification");
    const changes = {
      returnedAt: tx.now,
      ...(!doc.readAt && { readAt: tx.now, updatedAt: tx.now }),
    };
    await notifications(tx).updateOne(ownFilter, { $set: changes });
    return view({ ...doc, ...changes });
  });
});

async function markRead(
  tx: Tx<"notifications">,
  filter: Filter<NotificationDoc>,
): Promise<{ updated: number }> {
  const { modifiedCount } = await notifications(tx).updateMany(filter, {
    $set: { readAt: tx.now, updatedAt: tx.now },
  });
  return { updated: modifiedCount };
}

export const readAll = implement("notifications.readAll", ({ actor, store }) =>
  store.inTransaction((tx) => markRead(tx, buildUnreadFilter(actor.userId))),
);

export const readSubjects = implement(
  "notifications.readSubjects",
  ({ params: { subjects }, actor, store }) =>
    store.inTransaction((tx) =>
      markRead(tx, {
        ...buildSubjectsFilter(actor.userId),
        $or: subjects.map(({ type, id }) => ({ "subject.type": type, "subject.id": id })),
      }),
    ),
);
