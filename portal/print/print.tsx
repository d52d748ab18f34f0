/** Helpers for printing a page. The print rules in `style.css` hide the elements that are useful only on a screen. */
import { Printer } from "lucide-preact";
import type { VNode } from "preact";
import { useEffect, useState } from "preact/hooks";
import { formatTimeAgo } from "../language/format.ts";
import { dateLocale } from "../language/language.ts";
import { ActionButton, type ButtonKind } from "../ui/button.tsx";
import { common } from "../ui/words.ts";

/** Returns true while the browser prepares the page for printing. */
export function useIsPrinting(): boolean {
  const [isPrinting, setPrinting] = useState(false);
  useEffect(() => {
    const onPrintEvent = ({ type }: Event): void => setPrinting(type === "beforeprint");
    const events = ["beforeprint", "afterprint"];
    for (const name of events) addEventListener(name, onPrintEvent);
    return () => {
      for (const name of events) removeEventListener(name, onPrintEvent);
    };
  }, []);
  return isPrinting;
}

/**
 * A button that prints the page.
 * @param prepare runs first, to load data that should be printed but are not on the screen
 */
export function PrintButton({
  prepare,
  kind = "secondary",
}: {
  prepare?: () => unknown;
  kind?: ButtonKind;
}): VNode {
  async function print(): Promise<void> {
    await prepare?.();
    // Components can't re-render while `window.print` runs, so the event is dispatched one frame earlier.
    dispatchEvent(new Event("beforeprint"));
    await new Promise(requestAnimationFrame);
    window.print();
  }
  return (
    <ActionButton worksWhenRetired kind={kind} onClick={print}>
      <Printer aria-hidden="true" /> {common.print}
    </ActionButton>
  );
}

/** Shows a time as "5 minutes ago" on a screen, and as a date and time in print. */
export const RelativeTime = ({ at }: { at: string }): VNode => (
  <>
    <span class="d-print-none">{formatTimeAgo(at)}</span>
    <span class="d-none d-print-inline">
      {new Date(at).toLocaleString(dateLocale(), {
        dateStyle: "short",
        timeStyle: "short",
      })}
    </span>
  </>
);
