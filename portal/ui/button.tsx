import type { ComponentChildren, VNode } from "preact";
import { useAction } from "../api/hooks.ts";
import { type Explanations, Problem } from "./problem.tsx";

export type Kind = "primary" | "secondary" | "danger";

export const Spinner = (): VNode => (
  <span class="spinner-border spinner-border-sm" aria-hidden="true" />
);

interface Props {
  onClick: () => unknown;
  kind?: Kind;
  class?: string;
  /** For a button that shows only an icon, or whose text needs its row. */
  label?: string;
  explain?: Explanations;
  children: ComponentChildren;
}

/** On a phone, a refusal below the last button would lie behind the tab bar. */
const reveal = (element: HTMLElement | null): void =>
  element?.scrollIntoView({ block: "nearest" });

/** A button that sends requests: it shows that it is busy, ignores a second click, and shows a refusal below itself. */
export function ActionButton(props: Props): VNode {
  const { run, isBusy, error } = useAction();
  return (
    <>
      <button
        type="button"
        class={`btn btn-${props.kind ?? "secondary"} ${props.class ?? ""}`}
        aria-label={props.label}
        aria-disabled={isBusy}
        onClick={() => run(props.onClick)}
      >
        {isBusy && <Spinner />}
        {props.children}
      </button>
      {error ? (
        <div class="w-100 mt-2" ref={reveal}>
          <Problem error={error} explain={props.explain} />
        </div>
      ) : null}
    </>
  );
}
