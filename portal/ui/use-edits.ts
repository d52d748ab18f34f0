/**
 * Tracks the user's edits in a form. It saves them as a draft, and preserves them when somebody else changes the edited
 * record.
 */
import type { RefObject } from "preact";
import { useLayoutEffect, useRef, useState } from "preact/hooks";
import { loadDraft, saveDraft } from "./drafts.ts";
import {
  type Conflict,
  type Edits,
  filterWithoutField,
  findConflicts,
  readEdits,
  showEdits,
  subtractEdits,
} from "./edits.ts";
import { useOpenDraft } from "./open-drafts.ts";

export interface FormEdits {
  isRestored: boolean;
  conflicts: Conflict[];
  /** Reads the current edits from the form's fields, saves them as the draft, and returns them. */
  record(): Edits;
  /** Like `record`, but gives up the draft's values for fields that the form doesn't show. Call it to submit the form. */
  recordShown(): Edits;
  discard(): void;
  /** Removes what has been sent from the form and from its draft. */
  removeSent(sentEdits: Edits): void;
  resolve(choice: "mine" | "theirs"): void;
  /**
   * Call it after a successful submit. In a form that edits a record, the submitted fields then show the server's
   * values, unless the user has changed them again since.
   */
  markSaved(submittedEdits: Edits): void;
}

const removersByDraft = new Map<string, (sentEdits: Edits) => void>();

export function useEdits(
  ref: RefObject<HTMLFormElement | null>,
  { draft, isEditing }: { draft?: string; isEditing?: boolean },
): FormEdits {
  const edits = useRef<Edits>(new Map());
  /** The values of a restored draft whose fields have not appeared yet, such as those of a list that is loading. */
  const waitingEdits = useRef<Edits>(new Map());
  const [isRestored, setRestored] = useState(false);
  const [conflicts, setConflicts] = useState<Conflict[]>([]);

  function record(): Edits {
    if (!ref.current) return edits.current;
    edits.current = readEdits(ref.current, edits.current);
    if (draft) saveDraft(draft, new Map([...waitingEdits.current, ...edits.current]));
    if (conflicts.length > 0) checkConflicts(ref.current);
    return edits.current;
  }

  function checkConflicts(form: HTMLFormElement): void {
    const newConflicts = isEditing ? findConflicts(form, edits.current) : [];
    setConflicts((oldConflicts) =>
      JSON.stringify(oldConflicts) === JSON.stringify(newConflicts)
        ? oldConflicts
        : newConflicts,
    );
  }

  function show(newEdits: Edits): void {
    if (!ref.current) return;
    showEdits(ref.current, newEdits);
    edits.current = readEdits(ref.current, newEdits);
    checkConflicts(ref.current);
  }

  function keepOnly(isKept: (key: string, value: string) => boolean): void {
    show(new Map([...edits.current].filter(([key, { value }]) => isKept(key, value))));
    if (record().size === 0) setRestored(false);
  }

  function removeFromForm(sentEdits: Edits): void {
    show(subtractEdits(record(), sentEdits));
    if (record().size === 0) setRestored(false);
  }

  useOpenDraft(removersByDraft, draft, removeFromForm);
  useLayoutEffect(() => {
    const form = ref.current;
    if (!draft || !form) return;
    function restore(form: HTMLFormElement, newEdits: Edits): void {
      waitingEdits.current = filterWithoutField(form, newEdits);
      show(newEdits);
      setRestored(edits.current.size > 0);
    }
    restore(form, loadDraft(draft));
    if (waitingEdits.current.size === 0) return;
    const observer = new MutationObserver(() => {
      const waiting = waitingEdits.current;
      if (filterWithoutField(form, waiting).size < waiting.size)
        restore(form, new Map([...readEdits(form, edits.current), ...waiting]));
    });
    observer.observe(form, { childList: true, subtree: true });
    return () => observer.disconnect();
  }, [draft]);
  useLayoutEffect(() => {
    if (isEditing) show(edits.current);
  });

  return {
    isRestored,
    conflicts,
    record,
    recordShown() {
      waitingEdits.current = new Map();
      return record();
    },
    discard() {
      waitingEdits.current = new Map();
      keepOnly(() => false);
      // Notify components that keep their own part of the draft, such as attached photos.
      ref.current?.dispatchEvent(new Event("discard"));
    },
    removeSent(sentEdits) {
      if (!draft) return removeFromForm(sentEdits);
      const remove = removersByDraft.get(draft);
      if (remove) remove(sentEdits);
      else saveDraft(draft, subtractEdits(loadDraft(draft), sentEdits));
    },
    resolve(choice) {
      if (choice === "mine" && ref.current) edits.current = readEdits(ref.current);
      keepOnly(
        (key) => choice === "mine" || !conflicts.some((conflict) => conflict.key === key),
      );
    },
    markSaved(submittedEdits) {
      setRestored(false);
      if (isEditing) keepOnly((key, value) => submittedEdits.get(key)?.value !== value);
    },
  };
}
