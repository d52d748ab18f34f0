/**
 * Finds the form that shows a draft now. A slow send can outlast its form, because the user may leave the view and open
 * it again. What was sent must then be removed from the new form.
 */
import { useLayoutEffect, useRef } from "preact/hooks";

/** Keeps `value` in `openDrafts` under the draft's name, while the calling component shows that draft. */
export function useOpenDraft<T>(
  openDrafts: Map<string, T>,
  draft: string | undefined,
  value: T,
): void {
  useLayoutEffect(() => {
    if (!draft) return;
    openDrafts.set(draft, value);
    return () => {
      if (openDrafts.get(draft) === value) openDrafts.delete(draft);
    };
  });
}

/** Returns a function that says whether the calling component is still shown. It is not if its view was opened anew. */
export function useIsShown(): () => boolean {
  const isShown = useRef(true);
  useLayoutEffect(
    () => () => {
      isShown.current = false;
    },
    [],
  );
  return () => isShown.current;
}
