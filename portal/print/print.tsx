/** Paper. `style.css` leaves out what only works on a screen. */
import { Printer } from "lucide-preact";
import type { VNode } from "preact";
import { useEffect, useState } from "preact/hooks";
import { ago } from "../language/format.ts";
import { locale } from "../language/language.ts";
import { ActionButton, type Kind } from "../ui/button.tsx";
import { common } from "../ui/words.ts";

/** True while the browser lays the page out for paper. */
export function useIsPrinting(): boolean {
  const [isPrinting, setPrinting] = useState(false);
  useEffect(() => {
    const follow = ({ type }: Event): void => setPrinting(type === "beforeprint");
    const events = ["beforeprint", "afterprint"];
    for (const name of events) addEventListener(name, follow);
    return () => {
      for (const name of events) removeEventListener(name, follow);
    };
  }, []);
  return isPrinting;
}

/** @param prepare loads what is not on the screen */
export function PrintButton({
  prepare,
  kind = "secondary",
}: {
  prepare?: () => unknown;
  kind?: Kind;
}): VNode {
  async function print(): Promise<void> {
    await prepare?.();
    // Nothing is drawn while `print` runs, so the views hear of it a frame earlier.
    dispatchEvent(new Event("beforeprint"));
    await new Promise(requestAnimationFrame);
    window.print();
  }
  return (
    <ActionButton kind={kind} onClick={print}>
      <Printer aria-hidden="true" /> {common.print}
    </ActionButton>
  );
}

/** "5 minutes ago" on a screen, and the date on paper. */
export const Ago = ({ at }: { at: string }): VNode => (
  <>
    <span class="d-print-none">{ago(at)}</span>
    <span class="d-none d-print-inline">
      {new Date(at).toLocaleString(locale(), { dateStyle: "short", timeStyle: "short" })}
    </span>
  </>
);
