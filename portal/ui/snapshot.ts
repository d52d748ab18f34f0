/** Records what a form showed when it was sent, so that an edit can later be told apart from what has arrived. */
import { hasSecretParam } from "#shared/secret-params";
import { type Submission, setSteps } from "../api/submissions.ts";
import { areStored, continuesEdits, type Edit, type Edits } from "./edits.ts";
import type { FormEdits } from "./use-edits.ts";

export interface Snapshot {
  edits: [string, Edit][];
  /** The name of the submit button, if the form has several. */
  button: string | undefined;
  /** The beginning of the typed texts, by which the user recognises what she has sent. */
  text: string;
}

const MAX_QUOTE_LENGTH = 200;

export function takeSnapshot(
  form: HTMLFormElement,
  allEdits: Edits,
  submitter: HTMLElement | null,
): Snapshot {
  const edits = new Map([...allEdits].filter(([key]) => !hasSecretParam({ [key]: "" })));
  const text = [...form.querySelectorAll<HTMLInputElement>("input, textarea")]
    .filter(({ name, type }) => edits.has(name) && /^(text|textarea|email)$/.test(type))
    .map(({ value }) => value.trim())
    .filter(Boolean)
    .join(" · ");
  return {
    edits: [...edits],
    button: submitter?.getAttribute("name") ?? undefined,
    text: text.length > MAX_QUOTE_LENGTH ? `${text.slice(0, MAX_QUOTE_LENGTH)}…` : text,
  };
}

/** Returns the attempt that had arrived when the user sent her edit. */
export const findArrived = ({ steps }: Submission) =>
  steps.find(({ outcome }) => outcome === "edited")?.attempts[0] as
    | { snapshot?: Snapshot; parts: string[] }
    | undefined;

/** Returns whether the user had typed or chosen anything for the submission. */
export const hadEdits = ({ steps }: Submission): boolean =>
  steps.some(({ attempts }) => (attempts[0]?.snapshot as Snapshot | undefined)?.edits[0]);

/** Returns whether the edited record, which has been read again, shows the change whose response was lost. */
export function isChangeStored(form: HTMLFormElement, { steps }: Submission): boolean {
  const [step, nextStep] = steps;
  const snapshot = step?.attempts.at(-1)?.snapshot as Snapshot | undefined;
  const edits = new Map(snapshot?.edits);
  return (
    step?.method === "patch" && !nextStep && edits.size > 0 && areStored(form, edits)
  );
}

/**
 * Takes what has arrived out of a form that is emptied after each reply, and makes the rest a new submission. A text
 * stays whole if the user has done more than continue it.
 * @param current what the form showed when the edit was sent
 */
export function removeArrived(
  form: HTMLFormElement,
  edits: FormEdits,
  submission: Submission,
  current: Snapshot,
): void {
  const { snapshot, parts = [] } = findArrived(submission) ?? {};
  const arrivedEdits = new Map(snapshot?.edits);
  const isSameButton = !current.button || current.button === snapshot?.button;
  if (isSameButton && continuesEdits(new Map(current.edits), arrivedEdits))
    edits.removeSent(arrivedEdits);
  form.dispatchEvent(new CustomEvent("discard", { detail: parts }));
  setSteps(
    submission,
    submission.steps.filter(({ isPart }) => isPart),
  );
}
