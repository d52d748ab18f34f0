import type { ComponentChildren, VNode } from "preact";
import { useRef } from "preact/hooks";
import { readAgain, useAction } from "../api/hooks.ts";
import { pause } from "../api/pause.ts";
import { type Kind, Spinner } from "./button.tsx";
import { dropDraft } from "./drafts.ts";
import { ConflictNotice, RestoredNotice } from "./edit-notices.tsx";
import { type Edits, findConflicts } from "./edits.ts";
import { readFormData } from "./number-field.tsx";
import { type Explanations, Problem } from "./problem.tsx";
import { useEdits } from "./use-edits.ts";

/** What a form holds, by the names of its fields. */
export interface Values {
  /** Trimmed; empty if the field is missing. */
  text(name: string): string;
  /** undefined if it is empty. */
  optional(name: string): string | undefined;
  /** As typed, for passwords. */
  exact(name: string): string;
  /** The values of the ticked boxes of that name. */
  all(name: string): string[];
  has(name: string): boolean;
  files(name: string): File[];
}

function valuesOf(data: FormData): Values {
  const exact = (name: string): string => String(data.get(name) ?? "");
  return {
    exact,
    text: (name) => exact(name).trim(),
    optional: (name) => exact(name).trim() || undefined,
    all: (name) => data.getAll(name).map(String),
    has: (name) => data.has(name),
    files: (name) => (data.getAll(name) as File[]).filter((file) => file.name),
  };
}

export interface FormProps {
  /** Keeps what is typed under this name until it is sent: `comment/${id}`. */
  draft?: string;
  /**
   * The fields' first values are a stored record. Fields that the person has not changed follow it, and the form asks
   * before it overwrites somebody else's change. Save with `patchChanges`.
   */
  isEditing?: boolean;
  /** The text of the button. */
  submit: string;
  kind?: Kind | undefined;
  /** Everything that is shown is read again afterwards. */
  onSubmit: (values: Values) => unknown;
  /** After the success, when the view shows its result. */
  onDone?: () => void;
  /** Empties the form after its success. */
  clears?: boolean;
  explain?: Explanations | undefined;
  /** Further buttons. */
  beside?: ComponentChildren;
  class?: string;
  children?: ComponentChildren;
}

export function Form(props: FormProps): VNode {
  const { draft } = props;
  const { run, isBusy, error } = useAction();
  const ref = useRef<HTMLFormElement>(null);
  const edits = useEdits(ref, props);
  const latest = useRef(props);
  latest.current = props;

  /** Reads the record again. @returns whether the form can still be sent */
  async function catchUp(form: HTMLFormElement): Promise<boolean> {
    await readAgain();
    // Views are told of new answers by a timer.
    await pause(0);
    return findConflicts(form, edits.record()).length === 0 && form.reportValidity();
  }

  async function submit(event: SubmitEvent): Promise<void> {
    event.preventDefault();
    // A dialog's form can be inside another one.
    event.stopPropagation();
    const form = event.currentTarget as HTMLFormElement;
    let sent: Edits | undefined;
    const isDone = await run(async () => {
      if (props.isEditing && !(await catchUp(form))) return;
      sent = edits.record();
      await latest.current.onSubmit(valuesOf(readFormData(form, event.submitter)));
      if (draft) dropDraft(draft);
      if (props.clears) form.reset();
    });
    if (!isDone || !sent) return;
    edits.markSaved(sent);
    props.onDone?.();
  }

  return (
    <form ref={ref} class={props.class} onSubmit={submit} onInput={edits.record}>
      {edits.isRestored && <RestoredNotice edits={edits} />}
      {props.children}
      {edits.conflicts.length > 0 && !isBusy && <ConflictNotice edits={edits} />}
      <Problem error={error} explain={props.explain} />
      <div class="d-flex flex-wrap gap-2">
        <button
          type="submit"
          class={`btn btn-${props.kind ?? "primary"}`}
          aria-disabled={isBusy}
        >
          {isBusy && <Spinner />}
          {props.submit}
        </button>
        {props.beside}
      </div>
    </form>
  );
}
