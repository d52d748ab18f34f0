/** Makes Back return to the list from which a view was opened, with the list's filters and scroll position. */
import { withoutBuilding } from "./address.ts";
import { inCurrentBuilding } from "./router.tsx";

/** How long we keep trying to restore the scroll position while a list loads. */
const RESTORE_TIMEOUT_MS = 10_000;

/** The last scroll position of each URL. */
const scrollPositions = new Map<string, number>();
/** For each path, the full URL (with the query) that it had when the user last left it. */
const lastAddresses = new Map<string, string>();
/** For each path, the URL of the list from which the user opened it. */
const originLists = new Map<string, string>();
/** The scroll position to restore in the next view. It is set only when the user navigates back. */
let restoredTop: number | undefined;

const readAddress = (): string => location.pathname + location.search;

/**
 * Returns the URL for a view's Back link, which is normally the list from which the view was opened.
 * @param parent the URL of the parent view, which is used if the view wasn't opened from a list
 */
export const getBackUrl = (parent: string): string =>
  originLists.get(withoutBuilding(location.pathname)) ??
  lastAddresses.get(inCurrentBuilding(parent)) ??
  parent;

function recordLinkClick({ target }: MouseEvent): void {
  const link = (target as Element).closest("a");
  restoredTop = undefined;
  if (!link || link.pathname === location.pathname) return;
  const [from, to] = [withoutBuilding(location.pathname), withoutBuilding(link.pathname)];
  lastAddresses.set(location.pathname, readAddress());
  if (link.hasAttribute("data-back"))
    restoredTop = scrollPositions.get(link.pathname + link.search);
  else if (!link.closest("main :is(li, tr)")) originLists.delete(to);
  // Record this list as the origin, unless the link leads to the list's own origin. Otherwise the Back links of two
  // views that list each other would form a loop.
  else if (originLists.get(from)?.split("?")[0] !== link.pathname)
    originLists.set(to, readAddress());
}

export function trackNavigation(): void {
  history.scrollRestoration = "manual";
  addEventListener("scroll", () => scrollPositions.set(readAddress(), scrollY));
  addEventListener("click", recordLinkClick, { capture: true });
  addEventListener("popstate", () => {
    restoredTop = scrollPositions.get(readAddress());
  });
}

/**
 * Restores the scroll position after a Back navigation. It scrolls again whenever the loading view grows, until the
 * user interacts or the timeout passes.
 * @returns a function that stops the restoring
 */
export function restoreScroll(): (() => void) | undefined {
  const top = restoredTop;
  restoredTop = undefined;
  if (!top) return undefined;
  const resizeObserver = new ResizeObserver(() => scrollTo({ top, behavior: "instant" }));
  const stop = (): void => resizeObserver.disconnect();
  resizeObserver.observe(document.body);
  const signal = AbortSignal.timeout(RESTORE_TIMEOUT_MS);
  signal.onabort = stop;
  for (const name of ["wheel", "pointerdown", "keydown"])
    addEventListener(name, stop, { signal });
  return stop;
}
