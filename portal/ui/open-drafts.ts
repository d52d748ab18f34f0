/**
 * Finds the form that shows a draft now. A slow send can outlast its form, because the user may leave the view and open
 * it again. What was sent must then be removed from the new form.
 */
import { useLayoutEffect } from "preact/hooks";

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

const sendsByDraft = new Map<string, Promise<boolean>>();

/**
 * Runs the sends of a draft one after the other, also if they come from different forms.
 * @param send is told whether it has waited for a send that succeeded, and so has removed its part from the draft
 */
export async function sendInTurn(
  draft: string,
  send: (isAfterSuccess: boolean) => Promise<void>,
): Promise<void> {
  const sending = sendsByDraft.get(draft)?.then(send) ?? send(false);
  const outcome = sending.then(
    () => true,
    () => false,
  );
  sendsByDraft.set(draft, outcome);
  await outcome;
  if (sendsByDraft.get(draft) === outcome) sendsByDraft.delete(draft);
  return sending;
}
