/** Tells the user what has become of a submission that has not ended, and lets her decide about an edit. */
import type { ComponentChildren, VNode } from "preact";
import type { Action } from "../api/hooks.ts";
import { ApiError, isUnanswered, SubmissionError } from "../api/problem.ts";
import type { RunOptions } from "../api/runs.ts";
import { ErrorAlert, type Explanations } from "./problem.tsx";
import { showToast } from "./toast.tsx";
import { editing as t } from "./words.ts";

export type Choice = RunOptions["choice"];

export const showArrived = (): void => showToast(t.arrived);

/** Returns whether the submission's state needs more words than "It has not been sent". */
export const needsNotice = ({ state }: Action): boolean =>
  state === "unknown" || state === "edited" || state === "expired";

/** Scrolls a message into view. On a phone, the tab bar could otherwise hide it and its buttons. */
export const scrollIntoView = (element: HTMLElement | null): void =>
  element?.scrollIntoView({ block: "nearest" });

interface Props {
  action: Action;
  explain?: Explanations | undefined;
  /** The text of the attempt that has arrived. */
  arrivedText?: string | undefined;
  addLabel?: string | undefined;
  onChoose: (choice: Choice) => void;
  onDiscard?: () => void;
}

/** Shows the error of the last click, and the submission's state. */
export function SubmissionNotice(props: Props): VNode | null {
  const { action, arrivedText, onChoose, onDiscard } = props;
  const { state, error, isBusy } = action;
  if (isBusy) return null;
  const discard = onDiscard && <Button onClick={onDiscard}>{t.discard}</Button>;
  if (!needsNotice(action))
    return error instanceof SubmissionError && error.reason === "edited" ? (
      <Notice text={t.edited}>{discard}</Notice>
    ) : (
      <ErrorAlert error={error} explain={props.explain} />
    );
  const isOffline = error instanceof ApiError && error.status === 0;
  const isUpdate = action.submission.steps.every(({ method }) => method !== "post");
  const unknown = isUpdate ? t.maybeSaved : t.unknown;
  const isExplained = error instanceof SubmissionError || isUnanswered(error);
  return (
    <>
      {!isExplained && <ErrorAlert error={error} explain={props.explain} />}
      {state === "edited" ? (
        <Notice text={t.edited} quote={arrivedText}>
          <Button onClick={() => onChoose("keep")}>{t.keepArrived}</Button>
          {props.addLabel && (
            <Button onClick={() => onChoose("add")}>{props.addLabel}</Button>
          )}
          <Button onClick={() => onChoose("new")}>{t.sendAsNew}</Button>
        </Notice>
      ) : (
        <Notice text={state === "expired" ? t.expired : unknown({ isOffline })}>
          {discard}
        </Notice>
      )}
    </>
  );
}

const Notice = (props: {
  text: string;
  quote?: string | undefined;
  children: ComponentChildren;
}): VNode => (
  <div
    class="alert alert-warning d-flex flex-wrap align-items-center gap-2 py-2"
    role="alert"
    ref={scrollIntoView}
  >
    <span class="me-auto">{props.text}</span>
    {props.quote && (
      <span class="w-100 text-break">{t.arrivedText({ text: props.quote })}</span>
    )}
    {props.children}
  </div>
);

const Button = (props: { onClick: () => void; children: string }): VNode => (
  <button type="button" class="btn btn-secondary btn-sm" {...props} />
);
