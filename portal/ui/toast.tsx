/** The status region, in which toasts appear and from which screen readers learn the result of an action. */
import type { VNode } from "preact";
import { useEffect, useState } from "preact/hooks";
import { useLocation } from "preact-iso/router";
import { withoutBuilding } from "../shell/address.ts";
import { common } from "./words.ts";

const TOAST_DURATION_MS = 4_000;

interface Status {
  text: string;
  kind: "toast" | "request" | "spoken";
  /** The path of the screen to which a request belongs. */
  screen?: string;
}

const CLASSES: Readonly<Record<Status["kind"], string>> = {
  toast: "alert alert-success shadow mb-0",
  request:
    "alert alert-info shadow mb-0 d-flex flex-wrap align-items-center gap-2 pe-auto",
  spoken: "visually-hidden",
};

const getScreen = (): string => withoutBuilding(location.pathname);

const show = (detail: Status): void =>
  void dispatchEvent(new CustomEvent("toast", { detail }));

/** Briefly confirms an action that has no other visible result. */
export const showToast = (text: string): void => show({ text, kind: "toast" });

/** Shows a message that asks the user to do something. It stays until the user dismisses it, or leaves the screen. */
export const showRequest = (text: string): void =>
  show({ text, kind: "request", screen: getScreen() });

/** Tells screen readers of a result that other users see on the page. */
export const announce = (text: string): void => show({ text, kind: "spoken" });

/** Announces `text` when the component appears, and whenever the text changes. */
export function Announcement({ text }: { text: string }): null {
  useEffect(() => announce(text), [text]);
  return null;
}

export function Toasts(): VNode {
  const [statuses, setStatuses] = useState<(Status & { id: number })[]>([]);
  const remove = (isRemoved: (status: Status) => boolean): void =>
    setStatuses((all) => all.filter((status) => !isRemoved(status)));
  const { path } = useLocation();
  useEffect(
    () => remove(({ screen }) => screen !== undefined && screen !== getScreen()),
    [path],
  );
  useEffect(() => {
    let lastId = 0;
    function add(event: Event): void {
      const added = { ...(event as CustomEvent<Status>).detail, id: ++lastId };
      remove(
        ({ text, kind }) =>
          text === added.text || (kind === "toast" && added.kind === "toast"),
      );
      setStatuses((all) => [...all, added]);
      if (added.kind !== "request")
        setTimeout(() => remove((status) => status === added), TOAST_DURATION_MS);
    }
    function dismissOnEscape({ key }: KeyboardEvent): void {
      if (key === "Escape" && !document.querySelector("dialog[open]")) setStatuses([]);
    }
    const listeners = new AbortController();
    addEventListener("toast", add, { signal: listeners.signal });
    addEventListener("keydown", dismissOnEscape, { signal: listeners.signal });
    addEventListener("sessionchange", () => remove(({ kind }) => kind !== "toast"), {
      signal: listeners.signal,
    });
    return () => listeners.abort();
  }, []);
  return (
    <div class="toasts" role="status" aria-atomic="false">
      {statuses.map((status) => (
        <div key={status.id} class={CLASSES[status.kind]}>
          {status.text}
          {status.kind === "request" && (
            <button
              type="button"
              class="btn btn-sm btn-secondary"
              onClick={() => remove((other) => other === status)}
            >
              {common.close}
            </button>
          )}
        </div>
      ))}
    </div>
  );
}
