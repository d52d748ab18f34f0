import { implement } from "#shared/domain/implement";
import { notifications } from "../repository.ts";

/** Badges show no higher number, and counting further would become slow. */
const MOST = 999;

export const countUnread = implement(
  "notifications.countUnread",
  async ({ actor, store: { db } }) => {
    const unread = {
      userId: actor.userId,
      channel: "in_app",
      readAt: null,
      blank: { $exists: false },
    } as const;
    return {
      notifications: await notifications(db).countDocuments(unread, { limit: MOST }),
    };
  },
);
