import type { ComponentChildren, VNode } from "preact";
import { useAction } from "../api/hooks.ts";
import type { Explanations } from "./problem.tsx";
import { hideWhenRetired } from "./retired.tsx";
import {
  type Choice,
  needsNotice,
  SubmissionNotice,
  scrollIntoView,
  showArrived,
} from "./submission-notice.tsx";

export type ButtonKind = "primary" | "secondary" | "danger";

export const Spinner = (): VNode => (
  <span class="spinner-border spinner-border-sm" aria-hidden="true" />
);

interface Props {
  onClick: () => unknown;
  kind?: ButtonKind;
  class?: string;
  /**
   * The label for screen readers. Set it if the button shows only an icon, or if its text is unclear without the
   * surrounding row.
   */
  label?: string;
  explain?: Explanations;
  children: ComponentChildren;
}

/**
 * A button that sends requests. While they run, it shows a spinner and ignores further clicks. An error is shown below
 * the button.
 */
export const ActionButton = hideWhenRetired(ShownActionButton);

function ShownActionButton(props: Props): VNode {
  const action = useAction();
  const { isBusy, error } = action;
  const send = (choice?: Choice): Promise<boolean> =>
    action.run(() => props.onClick(), { choice, onArrivedBefore: showArrived });
  return (
    <>
      <button
        type="button"
        class={`btn btn-${props.kind ?? "secondary"} ${props.class ?? ""}`}
        aria-label={props.label}
        aria-disabled={isBusy}
        onClick={() => send()}
      >
        {isBusy && <Spinner />}
        {props.children}
      </button>
      {error || (needsNotice(action) && !isBusy) ? (
        <div class="w-100 mt-2" ref={scrollIntoView}>
          <SubmissionNotice action={action} explain={props.explain} onChoose={send} />
        </div>
      ) : null}
    </>
  );
}
