import { implement } from "#shared/domain/implement";

export const unread = implement("stream.unread", async ({ call }) => {
  const [inbox, talks] = await Promise.all([
    call("notifications.countUnread", {}),
    call("community.countUnread", {}),
  ]);
  return { ...inbox, ...talks };
});
