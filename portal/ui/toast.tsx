/** Toasts: short messages that confirm an action which has no other visible result. */
import type { VNode } from "preact";
import { useEffect, useState } from "preact/hooks";

const TOAST_DURATION_MS = 4_000;

export const showToast = (text: string): void =>
  void dispatchEvent(new CustomEvent("toast", { detail: text }));

export function Toasts(): VNode {
  const [text, setText] = useState("");
  useEffect(() => {
    let timer: number | undefined;
    const show = (event: Event): void => {
      setText((event as CustomEvent<string>).detail);
      clearTimeout(timer);
      timer = setTimeout(() => setText(""), TOAST_DURATION_MS);
    };
    addEventListener("toast", show);
    return () => removeEventListener("toast", show);
  }, []);
  return (
    <div class="toasts" role="status">
      {text && <div class="alert alert-success shadow mb-0">{text}</div>}
    </div>
  );
}
