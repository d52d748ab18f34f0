import { useIsFetching } from "@tanstack/preact-query";
import { useEffect, useRef } from "preact/hooks";
import { api } from "../api/api.ts";
import { queryClient, useApi } from "../api/hooks.ts";
import { invalidate } from "../api/invalidate.ts";

const MAX_SUBJECTS = 100;
const NEWS_PATHS: readonly unknown[] = [
  "/unread",
  "/start",
  "/notifications",
  "/notifications/unread-subjects",
];

/** Runs `effect` as soon as the tab is visible, and again under the same condition when `deps` change. */
export function useEffectWhenVisible(effect: () => void, deps: readonly unknown[]): void {
  useEffect(() => {
    const runIfVisible = (): void => void (document.hidden || effect());
    runIfVisible();
    document.addEventListener("visibilitychange", runIfVisible);
    return () => document.removeEventListener("visibilitychange", runIfVisible);
  }, deps);
}

/**
 * Marks the notifications about these records as read, including those that arrive later. Render it only while the
 * records are on the screen.
 */
export function MarkAsRead({
  type,
  ids,
}: {
  type: string;
  ids: readonly string[];
}): null {
  const unreadCount = useApi("/unread").data?.notifications;
  // While data are loading, the view may not show yet what a new notification is about.
  const isLoading = useIsFetching() > 0;
  const handledCount = useRef<number | undefined>(undefined);
  async function markRead(): Promise<void> {
    if (isLoading || handledCount.current === unreadCount) return;
    handledCount.current = unreadCount;
    if (!unreadCount) return;
    const subjects = ids.slice(0, MAX_SUBJECTS).map((id) => ({ type, id }));
    const { updated } = await api.post("/notifications/read-subjects", {
      body: { subjects },
    });
    if (updated === 0) return;
    // Another notification may arrive before the count is refetched, and leave the count as it was.
    handledCount.current = undefined;
    await invalidate(queryClient, {
      predicate: ({ queryKey }) => NEWS_PATHS.includes(queryKey[0]),
    });
  }
  // After a failure, the notifications stay unread until the next visit.
  useEffectWhenVisible(() => void markRead().catch(() => {}), [unreadCount, isLoading]);
  return null;
}
