import type { RefObject } from "preact";
import { useLayoutEffect, useRef } from "preact/hooks";

/**
 * Keeps the text still when an entry arrives while the user has scrolled up. On a phone, the timeline is anchored at its
 * end, so new entries push the others up. The browser's scroll anchoring can't be used for this: Safari has none, and
 * Chrome's also hides a new entry if the timeline is a fraction of a pixel away from its end.
 * @returns the ref for the element that scrolls
 */
export function useReadingPosition(): RefObject<HTMLDivElement | null> {
  const ref = useRef<HTMLDivElement>(null);
  const lastEntry = useRef<Element | null | undefined>(null);
  useLayoutEffect(() => {
    const timeline = ref.current;
    const before = lastEntry.current;
    const now = timeline?.querySelector("[role=log]")?.lastElementChild;
    lastEntry.current = now;
    if (!timeline || !now || !before?.isConnected) return;
    if (timeline.scrollTop > -1) return;
    timeline.scrollTop -=
      now.getBoundingClientRect().bottom - before.getBoundingClientRect().bottom;
  });
  return ref;
}
