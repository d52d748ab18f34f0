import { implement } from "#shared/domain/implement";
import { viewNotification } from "../model.ts";
import { readingOf } from "../repository.ts";

export const list = implement(
  "notifications.list",
  async ({ params, actor, reads, store }) => {
    const { unread } = params;
    const read = unread === undefined ? {} : { readAt: unread ? null : { $ne: null } };
    const view = viewNotification(await readingOf(store.db, actor.userId));
    return reads.page(
      { userId: actor.userId, channel: "in_app", blank: { $exists: false }, ...read },
      params,
      view,
    );
  },
);
