import { implement } from "#shared/domain/implement";
import { buildInAppFilter, viewNotification } from "../model.ts";
import { loadReaderLocale } from "../repository.ts";

export const list = implement(
  "notifications.list",
  async ({ params, actor, reads, store }) => {
    const { unread } = params;
    const readFilter =
      unread === undefined ? {} : { readAt: unread ? null : { $ne: null } };
    const view = viewNotification(await loadReaderLocale(store.db, actor.userId));
    return reads.page(
      { ...buildInAppFilter(actor.userId), blank: { $exists: false }, ...readFilter },
      params,
      view,
    );
  },
);
