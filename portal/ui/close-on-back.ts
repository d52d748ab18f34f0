/**
 * Makes the browser's Back button close an open dialog. For this, opening a dialog adds a history entry with this
 * state.
 * If the dialog is closed in another way, the entry stays, because `history.back()` is asynchronous and could undo a
 * navigation that follows. The next navigation replaces the leftover entry, and Back skips it.
 */
const DIALOG_STATE = "dialog";

/** The functions that close the open dialogs. The topmost dialog comes last. */
const closeCallbacks = new Set<() => void>();
const nativePushState = history.pushState.bind(history);

const getDialogEntryUrl = (): string | undefined =>
  history.state === DIALOG_STATE ? location.href : undefined;
/** The URL of the current history entry if that entry was added for a dialog, and undefined otherwise. */
let dialogEntryUrl = getDialogEntryUrl();

function addDialogEntry(): void {
  if (history.state !== DIALOG_STATE) nativePushState(DIALOG_STATE, "");
  dialogEntryUrl = location.href;
}

/**
 * Registers an open dialog, so that the Back button calls `close`.
 * @returns a function to call when the dialog has closed
 */
export function closeOnBack(close: () => void): () => void {
  closeCallbacks.add(close);
  addDialogEntry();
  return () => void closeCallbacks.delete(close);
}

export function watchHistory(): void {
  // Wrap `pushState`, so that a navigation replaces a dialog's history entry. The router offers no hook for this.
  history.pushState = (...entry) => {
    if (history.state === DIALOG_STATE) history.replaceState(...entry);
    else nativePushState(...entry);
    dialogEntryUrl = undefined;
  };
  addEventListener("popstate", ({ isTrusted }) => {
    const hasLeftEntry = isTrusted && dialogEntryUrl === location.href;
    dialogEntryUrl = getDialogEntryUrl();
    if (!hasLeftEntry || dialogEntryUrl) return;
    const [closeTopDialog, closeNextDialog] = [...closeCallbacks].reverse();
    if (closeNextDialog) addDialogEntry();
    if (closeTopDialog) closeTopDialog();
    else history.back();
  });
}
