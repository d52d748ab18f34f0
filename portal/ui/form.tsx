import type { ComponentChildren, VNode } from "preact";
import { useRef } from "preact/hooks";
import { refetchAll, useAction } from "../api/hooks.ts";
import { pause } from "../api/pause.ts";
import { type ButtonKind, Spinner } from "./button.tsx";
import { dropDraft } from "./drafts.ts";
import { ConflictNotice, RestoredNotice } from "./edit-notices.tsx";
import { type Edits, findConflicts } from "./edits.ts";
import { clearBlankFields, markRejectedFields } from "./field-error.tsx";
import { readFormData } from "./number-field.tsx";
import { sendInTurn } from "./open-drafts.ts";
import { ErrorAlert, type Explanations } from "./problem.tsx";
import { useEdits } from "./use-edits.ts";

/** Reads the values of a submitted form by field name. */
export interface FormValues {
  /** Returns the trimmed value, or an empty string if the field is missing. */
  text(name: string): string;
  /** Returns the trimmed value, or undefined if the field is empty. */
  optional(name: string): string | undefined;
  /** Returns the value without trimming it. Use it for passwords. */
  rawText(name: string): string;
  /** Returns the values of all fields with this name, such as the ticked checkboxes of a group. */
  getAll(name: string): string[];
  has(name: string): boolean;
  files(name: string): File[];
}

function toFormValues(data: FormData): FormValues {
  const rawText = (name: string): string => String(data.get(name) ?? "");
  return {
    rawText,
    text: (name) => rawText(name).trim(),
    optional: (name) => rawText(name).trim() || undefined,
    getAll: (name) => data.getAll(name).map(String),
    has: (name) => data.has(name),
    files: (name) => (data.getAll(name) as File[]).filter((file) => file.name),
  };
}

export interface FormProps {
  /**
   * If set, the user's input is saved as a draft under this name until the form is sent. Passwords are not saved.
   * Example: `comment/${id}`.
   */
  draft?: string;
  /**
   * Set it if the form edits a stored record. Fields that the user hasn't changed are then updated when the record
   * changes, and the form asks before it overwrites somebody else's change. Save the form with `patchChanges`.
   */
  isEditing?: boolean;
  /** The content of the submit button. */
  submit: ComponentChildren;
  kind?: ButtonKind | undefined;
  /** Sends the values. All displayed data is refetched afterwards. */
  onSubmit: (values: FormValues) => unknown;
  /** Called after a successful submit, once the displayed data has been refetched. */
  onDone?: () => void;
  /** Whether a successful submit empties the form. What the user has typed during the submit stays. */
  resetsOnSuccess?: boolean;
  explain?: Explanations | undefined;
  /** Buttons to show next to the submit button. */
  extraButtons?: ComponentChildren;
  class?: string;
  children?: ComponentChildren;
}

export function Form(props: FormProps): VNode {
  const { draft } = props;
  const { run, isBusy, error } = useAction();
  const ref = useRef<HTMLFormElement>(null);
  const edits = useEdits(ref, props);
  const latestProps = useRef(props);
  latestProps.current = props;

  /** Refetches the edited record, and returns whether the form is still valid and free of conflicts. */
  async function refreshAndValidate(form: HTMLFormElement): Promise<boolean> {
    await refetchAll();
    // Wait one tick, because TanStack Query passes new data to the components in a timer.
    await pause(0);
    return findConflicts(form, edits.record()).length === 0 && form.reportValidity();
  }

  /** Returns whether the form is still shown with some input, after an earlier send has removed its part. */
  async function hasUnsentEdits(form: HTMLFormElement): Promise<boolean> {
    // Wait one tick, because the removed photos disappear only when the form is rendered again.
    await pause(0);
    return form.isConnected && edits.record().size > 0;
  }

  async function sendValues(form: HTMLFormElement, values: FormValues): Promise<void> {
    try {
      await latestProps.current.onSubmit(values);
    } catch (error) {
      markRejectedFields(form, error);
      throw error;
    }
  }

  async function submit(event: SubmitEvent): Promise<void> {
    event.preventDefault();
    // A dialog's form can be nested in another form, which must not be submitted too.
    event.stopPropagation();
    const form = event.currentTarget as HTMLFormElement;
    if (clearBlankFields(form) && !form.reportValidity()) return;
    let submittedEdits: Edits | undefined;
    async function send(isAfterSuccess = false): Promise<void> {
      if (isAfterSuccess && !(await hasUnsentEdits(form))) return;
      if (props.isEditing && !(await refreshAndValidate(form))) return;
      submittedEdits = edits.record();
      await sendValues(form, toFormValues(readFormData(form, event.submitter)));
      if (props.resetsOnSuccess) edits.removeSent(submittedEdits);
      else if (draft) dropDraft(draft);
    }
    const hasSucceeded = await run(() =>
      draft && props.resetsOnSuccess ? sendInTurn(draft, send) : send(),
    );
    if (!hasSucceeded || !submittedEdits) return;
    edits.markSaved(submittedEdits);
    props.onDone?.();
  }

  return (
    <form ref={ref} class={props.class} onSubmit={submit} onInput={edits.record}>
      {edits.isRestored && <RestoredNotice edits={edits} />}
      {props.children}
      {edits.conflicts.length > 0 && !isBusy && <ConflictNotice edits={edits} />}
      <ErrorAlert error={error} explain={props.explain} />
      <div class="form-buttons">
        <button
          type="submit"
          class={`btn btn-${props.kind ?? "primary"}`}
          aria-disabled={isBusy}
        >
          {isBusy && <Spinner />}
          {props.submit}
        </button>
        {props.extraButtons}
      </div>
    </form>
  );
}
