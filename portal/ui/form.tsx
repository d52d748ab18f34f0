import type { ComponentChildren, VNode } from "preact";
import { useEffect, useLayoutEffect, useRef } from "preact/hooks";
import { refetchAll, useAction } from "../api/hooks.ts";
import { pause } from "../api/pause.ts";
import { SubmissionError } from "../api/problem.ts";
import { findRunEnd } from "../api/runs.ts";
import { type ButtonKind, Spinner } from "./button.tsx";
import { hasDraftFiles } from "./draft-files.ts";
import { dropDraft } from "./drafts.ts";
import { ConflictNotice, RestoredNotice } from "./edit-notices.tsx";
import { type Edits, findConflicts } from "./edits.ts";
import { clearBlankFields, markRejectedFields } from "./field-error.tsx";
import { lockFields, unlockFields } from "./lock-fields.ts";
import { readFormData } from "./number-field.tsx";
import type { Explanations } from "./problem.tsx";
import { hideWhenRetired } from "./retired.tsx";
import {
  findArrived,
  hadEdits,
  isChangeStored,
  removeArrived,
  type Snapshot,
  takeSnapshot,
} from "./snapshot.ts";
import {
  type Choice,
  needsNotice,
  SubmissionNotice,
  showArrived,
} from "./submission-notice.tsx";
import { showToast } from "./toast.tsx";
import { useEdits } from "./use-edits.ts";
import { common } from "./words.ts";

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
  /**
   * Set it if a duplicate does less harm than a delay, as with a danger. If the user opens the form again during a slow
   * send and sends a change, the whole form then follows, although the part that has arrived is removed from its fields.
   */
  prefersDuplicate?: boolean;
  explain?: Explanations | undefined;
  /** The text of the button that adds an edit to what has already arrived. Set it if the request has `amend.send`. */
  addLabel?: string;
  /** Buttons to show next to the submit button. */
  extraButtons?: ComponentChildren;
  class?: string;
  children?: ComponentChildren;
}

export const Form = hideWhenRetired(ShownForm);

function ShownForm(props: FormProps): VNode {
  const { draft } = props;
  const action = useAction(draft);
  const { isBusy } = action;
  const nextChoice = useRef<Choice>(undefined);
  const ref = useRef<HTMLFormElement>(null);
  const edits = useEdits(ref, props);
  const latestProps = useRef(props);
  latestProps.current = props;
  // A reply and an edit keep what is typed during a send, but any other draft ends with it.
  const endsWithSend = draft && !props.resetsOnSuccess && !props.isEditing;
  // The user may have left the form during a slow send, and opened it again.
  useLayoutEffect(() => {
    const [form, runEnd] = [ref.current, findRunEnd(action.submission)];
    if (!form || !runEnd || !endsWithSend || props.prefersDuplicate) return;
    lockFields(form);
    void runEnd.then(() => unlockFields(form));
  }, [action.submission]);
  useEffect(() => {
    if (isBusy || !ref.current || !isChangeStored(ref.current, action.submission)) return;
    action.discard();
    showToast(common.saved);
  });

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

  async function sendValues(
    form: HTMLFormElement,
    values: FormValues,
    snapshot: Snapshot,
  ): Promise<void> {
    if (endsWithSend) lockFields(form);
    try {
      await latestProps.current.onSubmit(values);
    } catch (error) {
      unlockFields(form);
      markRejectedFields(form, error);
      const isEdited = error instanceof SubmissionError && error.reason === "edited";
      if (!isEdited || !props.resetsOnSuccess) throw error;
      removeArrived(form, edits, action.submission, snapshot);
      throw isEmpty() ? new SubmissionError("arrived") : error;
    }
  }

  async function submit(event: SubmitEvent): Promise<void> {
    event.preventDefault();
    // A dialog's form can be nested in another form, which must not be submitted too.
    event.stopPropagation();
    const form = event.currentTarget as HTMLFormElement;
    const choice = nextChoice.current;
    if (clearBlankFields(form) && !form.reportValidity()) return;
    const dataAtClick = props.prefersDuplicate && readFormData(form, event.submitter);
    let submittedEdits: Edits | undefined;
    let snapshot: Snapshot | undefined;
    function finish(sentEdits: Edits): void {
      // If the user has left the form, another one may show its draft by now.
      if (props.resetsOnSuccess || (!form.isConnected && !props.isEditing))
        edits.removeSent(sentEdits);
      if (!props.resetsOnSuccess && draft) dropDraft(draft);
    }
    async function send(isAfterSuccess: boolean): Promise<void> {
      if (isAfterSuccess && !(await hasUnsentEdits(form))) return;
      if (props.isEditing && !(await refreshAndValidate(form))) return;
      submittedEdits = edits.recordShown();
      snapshot = takeSnapshot(form, submittedEdits, event.submitter);
      const data = dataAtClick || readFormData(form, event.submitter);
      await sendValues(form, toFormValues(data), snapshot);
      finish(submittedEdits);
    }
    const hasArrived = await action.run(send, {
      choice,
      getSnapshot: () => snapshot,
      onArrivedBefore(isStopped) {
        showArrived();
        if (isStopped) edits.discard();
      },
    });
    if (!hasArrived || !submittedEdits) return;
    unlockFields(form);
    edits.markSaved(submittedEdits);
    props.onDone?.();
  }

  const isEmpty = (): boolean =>
    edits.record().size === 0 && !(draft && hasDraftFiles(draft));

  function discard(): void {
    action.discard();
    edits.discard();
  }

  function choose(choice: Choice): void {
    if (choice === "keep" && !ref.current?.checkValidity()) return discard();
    nextChoice.current = choice;
    ref.current?.requestSubmit();
    nextChoice.current = undefined;
  }

  // A draft that the user has emptied has ended, so what she types next is a new submission. A reply ends at once,
  // because she sees what has arrived above it. In other forms she may be retyping, so they end when they are opened anew.
  function onInput(): void {
    if (isEmpty() && props.resetsOnSuccess) action.discard();
  }
  useEffect(() => {
    if (draft && !props.isEditing && hadEdits(action.submission) && isEmpty())
      action.discard();
  }, []);

  const notice = (
    <SubmissionNotice
      action={action}
      explain={props.explain}
      arrivedText={findArrived(action.submission)?.snapshot?.text}
      addLabel={props.addLabel}
      onChoose={choose}
      onDiscard={discard}
    />
  );
  // The result of a click is shown at the button, and the state of a restored form at its top.
  return (
    <form ref={ref} class={props.class} onSubmit={submit} onInput={onInput}>
      {!action.error && notice}
      {edits.isRestored &&
        !isBusy &&
        !needsNotice(action) &&
        !(action.error instanceof SubmissionError) && (
          <RestoredNotice isPartlySent={action.state === "partial"} onDiscard={discard} />
        )}
      {props.children}
      {edits.conflicts.length > 0 && !isBusy && <ConflictNotice edits={edits} />}
      {action.error ? notice : null}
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
