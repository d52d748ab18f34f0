/**
 * Moves the focus to the nearest place when the focused control disappears. The browser would drop it, and a screen
 * reader would start again at the top of the page.
 */

/** An element and where it was when the focus entered it. */
interface Place {
  element: Element;
  parent: Element;
  previous: Element | null;
}

export const TEXT_FIELD =
  "textarea, input:not([type=checkbox], [type=radio], [type=file])";

/** Returns whether the user is in the middle of a text, which nothing may interrupt. */
export const isUserTyping = (): boolean =>
  Boolean(
    document.activeElement?.matches(TEXT_FIELD) &&
      (document.activeElement as HTMLInputElement).value,
  );

/** Lists the places of an element and its ancestors inside the view. A new view focuses its own heading. */
function listPlaces(element: Element): Place[] {
  const parent = element.parentElement;
  if (!parent?.closest(".page, .page-wide")) return [];
  return [
    { element, parent, previous: element.previousElementSibling },
    ...listPlaces(parent),
  ];
}

function tryToFocus(element: Element | null | undefined): boolean {
  if (!(element instanceof HTMLElement) || element.getClientRects().length === 0)
    return false;
  if (element.tabIndex < 0 && !element.hasAttribute("tabindex")) {
    element.tabIndex = -1;
    element.addEventListener("blur", () => element.removeAttribute("tabindex"), {
      once: true,
    });
  }
  element.focus({ preventScroll: true });
  return document.activeElement === element;
}

export function keepFocus(): void {
  let places: Place[] = [];
  addEventListener("focusin", ({ target }) => {
    places = listPlaces(target as Element);
  });
  addEventListener("pointerdown", ({ target }) => {
    if (!places[0]?.element.contains(target as Node)) places = [];
  });
  new MutationObserver(() => {
    const lost = places[0]?.element;
    const { activeElement, body } = document;
    if (
      !lost ||
      (activeElement !== lost && activeElement !== body) ||
      lost.getClientRects().length > 0
    )
      return;
    // The keys of somebody who was typing must not press a button, so a text field is followed only by a container.
    const wasTyping = lost.matches(TEXT_FIELD);
    const candidates = places.flatMap(({ parent, previous }) => {
      const successor = previous ? previous.nextElementSibling : parent.firstElementChild;
      return wasTyping ? [parent] : [successor, previous, parent];
    });
    places = [];
    candidates.some(tryToFocus);
  }).observe(document.body, { childList: true, subtree: true });
}
