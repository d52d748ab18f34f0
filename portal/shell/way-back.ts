/** Back returns to the list from which a view was opened, with the list's filters and scroll position. */
import { withoutBuilding } from "./address.ts";
import { inCurrentBuilding } from "./router.tsx";

/** How long a list may take to load before its scroll position is given up. */
const RESTORE_MS = 10_000;

/** Scroll positions, by address. */
const positions = new Map<string, number>();
/** The address, including its query, at which each path was last left. */
const lastAddresses = new Map<string, string>();
/** The address of the list from which each path was opened. */
const origins = new Map<string, string>();
/** The scroll position that the next view gets, if Back leads to it. */
let restoredTop: number | undefined;

const readAddress = (): string => location.pathname + location.search;

/** @param parent the address of the view above, for a view that was not opened from a list */
export const findWayBack = (parent: string): string =>
  origins.get(withoutBuilding(location.pathname)) ??
  lastAddresses.get(inCurrentBuilding(parent)) ??
  parent;

function noteClick({ target }: MouseEvent): void {
  const link = (target as Element).closest("a");
  restoredTop = undefined;
  if (!link || link.pathname === location.pathname) return;
  const [from, to] = [withoutBuilding(location.pathname), withoutBuilding(link.pathname)];
  lastAddresses.set(location.pathname, readAddress());
  if (link.hasAttribute("data-back"))
    restoredTop = positions.get(link.pathname + link.search);
  else if (!link.closest("main :is(li, tr)")) origins.delete(to);
  // Two views that list each other must not lead back to each other for ever.
  else if (origins.get(from)?.split("?")[0] !== link.pathname)
    origins.set(to, readAddress());
}

export function watchPlaces(): void {
  history.scrollRestoration = "manual";
  addEventListener("scroll", () => positions.set(readAddress(), scrollY));
  addEventListener("click", noteClick, { capture: true });
  addEventListener("popstate", () => {
    restoredTop = positions.get(readAddress());
  });
}

/** Scrolls to the position that Back returns to, while the view grows, until the person scrolls. @returns a function that stops it */
export function restoreScroll(): (() => void) | undefined {
  const top = restoredTop;
  restoredTop = undefined;
  if (!top) return undefined;
  const growth = new ResizeObserver(() => scrollTo({ top, behavior: "instant" }));
  const stop = (): void => growth.disconnect();
  growth.observe(document.body);
  const signal = AbortSignal.timeout(RESTORE_MS);
  signal.onabort = stop;
  for (const name of ["wheel", "pointerdown", "keydown"])
    addEventListener(name, stop, { signal });
  return stop;
}
