/** What a person has changed in a form: kept as a draft, and laid over a record that others may change meanwhile. */
import type { RefObject } from "preact";
import { useLayoutEffect, useRef, useState } from "preact/hooks";
import { keepDraft, loadDraft } from "./drafts.ts";
import {
  type Conflict,
  type Edits,
  findConflicts,
  readEdits,
  showEdits,
} from "./edits.ts";

export interface FormEdits {
  isRestored: boolean;
  conflicts: Conflict[];
  /** Notes what the fields hold. */
  record(): Edits;
  discard(): void;
  resolve(keep: "mine" | "theirs"): void;
  /** Lets the fields show what the server has made of these. What was typed since stays. */
  markSaved(sent: Edits): void;
}

export function useEdits(
  ref: RefObject<HTMLFormElement | null>,
  { draft, isEditing }: { draft?: string; isEditing?: boolean },
): FormEdits {
  const edits = useRef<Edits>(new Map());
  const [isRestored, setRestored] = useState(false);
  const [conflicts, setConflicts] = useState<Conflict[]>([]);

  function record(): Edits {
    if (!ref.current) return edits.current;
    edits.current = readEdits(ref.current, edits.current);
    if (draft) keepDraft(draft, edits.current);
    if (conflicts.length > 0) checkConflicts(ref.current);
    return edits.current;
  }

  function checkConflicts(form: HTMLFormElement): void {
    const found = isEditing ? findConflicts(form, edits.current) : [];
    setConflicts((known) =>
      JSON.stringify(known) === JSON.stringify(found) ? known : found,
    );
  }

  function show(next: Edits): void {
    if (!ref.current) return;
    showEdits(ref.current, next);
    edits.current = readEdits(ref.current, next);
    checkConflicts(ref.current);
  }

  function keepOnly(isKept: (key: string, value: string) => boolean): void {
    show(new Map([...edits.current].filter(([key, { value }]) => isKept(key, value))));
    if (record().size === 0) setRestored(false);
  }

  useLayoutEffect(() => {
    if (!draft) return;
    show(loadDraft(draft));
    setRestored(edits.current.size > 0);
  }, [draft]);
  useLayoutEffect(() => {
    if (isEditing) show(edits.current);
  });

  return {
    isRestored,
    conflicts,
    record,
    discard() {
      keepOnly(() => false);
      // For what a form holds beside its fields.
      ref.current?.dispatchEvent(new Event("discard"));
    },
    resolve(keep) {
      if (keep === "mine" && ref.current) edits.current = readEdits(ref.current);
      keepOnly((key) => keep === "mine" || !conflicts.some((one) => one.key === key));
    },
    markSaved(sent) {
      setRestored(false);
      if (isEditing) keepOnly((key, value) => sent.get(key)?.value !== value);
    },
  };
}
