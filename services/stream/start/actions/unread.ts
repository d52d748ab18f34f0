import { implement } from "#shared/domain/implement";

export const unread = implement("stream.unread", async ({ call }) => {
  const [notificationCounts, messageCounts] = await Promise.all([
    call("notifications.countUnread", {}),
    call("community.countUnread", {}),
  ]);
  return { ...notificationCounts, ...messageCounts };
});
