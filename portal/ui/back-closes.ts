/**
 * Back closes a dialog, which has an entry in the history for that. When a dialog is closed in another way, its entry
 * stays, because `history.back()` is asynchronous and would undo a navigation that follows. The next view replaces that
 * entry, and Back skips it.
 */
const ENTRY = "dialog";

/** What closes each open dialog; the topmost comes last. */
const closers = new Set<() => void>();
const push = history.pushState.bind(history);

const readEntry = (): string | undefined =>
  history.state === ENTRY ? location.href : undefined;
/** The address at which the current entry was made for a dialog, if it was. */
let openedAt = readEntry();

function addEntry(): void {
  if (history.state !== ENTRY) push(ENTRY, "");
  openedAt = location.href;
}

/** @returns what to call when the dialog is gone */
export function closeOnBack(close: () => void): () => void {
  closers.add(close);
  addEntry();
  return () => void closers.delete(close);
}

export function watchHistory(): void {
  // The router has no hook before it follows a link.
  history.pushState = (...entry) => {
    if (history.state === ENTRY) history.replaceState(...entry);
    else push(...entry);
    openedAt = undefined;
  };
  addEventListener("popstate", ({ isTrusted }) => {
    const hasLeftEntry = isTrusted && openedAt === location.href;
    openedAt = readEntry();
    if (!hasLeftEntry || openedAt) return;
    const [close, below] = [...closers].reverse();
    if (below) addEntry();
    if (close) close();
    else history.back();
  });
}
