import type { RefObject } from "preact";
import { useEffect, useLayoutEffect, useState } from "preact/hooks";
import { type Answer, api } from "../api/api.ts";
import { pause } from "../api/pause.ts";

export type Danger = Answer<"post", "/danger-checks">["danger"];

interface Checked {
  text: string;
  danger: Danger;
  /** The last text whose check has succeeded. */
  judged: string;
}

/** This pause keeps somebody who types without a break within the route's limit. */
const PAUSE_MS = 700;

/**
 * What the text sounds like. A slow check must not hold up sending, so it is no query, for which a form would wait, and
 * it takes only one of the browser's connections. If it fails, the last advice stays.
 */
export function useDangerCheck(text: string): Omit<Checked, "text"> {
  const [checked, setChecked] = useState<Checked>({ text: "", danger: null, judged: "" });
  const [isBusy, setBusy] = useState(false);
  useEffect(() => {
    if (isBusy || text === checked.text) return;
    if (!text) return setChecked({ text, danger: null, judged: text });
    setBusy(true);
    void api
      .post("/danger-checks", { body: { text } })
      .then(
        ({ danger }) => setChecked({ text, danger, judged: text }),
        () => setChecked({ ...checked, text }),
      )
      .then(() => pause(PAUSE_MS))
      .then(() => setBusy(false));
  }, [text, checked, isBusy]);
  return { danger: text ? checked.danger : null, judged: checked.judged };
}

type Typed = Partial<
  Record<"title" | "description" | "body" | "urgency" | "outcome" | "internal", string>
> & {
  /** The name of the text field that the person has last typed in. */
  typedIn?: string | undefined;
};

/** The events of a restored draft are not trusted. */
export const isTyping = ({ target, isTrusted }: Event): boolean =>
  isTrusted && (target as Element).matches("[name=title], textarea");

/** What the form around an element holds now, also after a draft was restored or the form was emptied. */
export function useTyped(
  inside: RefObject<HTMLElement | null>,
  onInput?: (event: Event) => void,
): Typed {
  const [typed, setTyped] = useState<Typed>({});
  useLayoutEffect(() => {
    const form = inside.current?.closest("form");
    const read = (event: Event): void => {
      onInput?.(event);
      const values = Object.fromEntries(new FormData(form ?? undefined));
      const { name } = event.target as HTMLInputElement;
      const isTyped = isTyping(event);
      setTyped(({ typedIn }) => ({ ...values, typedIn: isTyped ? name : typedIn }));
    };
    const listening = new AbortController();
    // The events of a restored draft do not bubble.
    const options = { capture: true, signal: listening.signal };
    form?.addEventListener("input", read, options);
    form?.addEventListener("reset", () => setTyped({}), options);
    return () => listening.abort();
  }, []);
  return typed;
}
