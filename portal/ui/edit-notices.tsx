import type { VNode } from "preact";
import type { FormEdits } from "./use-edits.ts";
import { editing as t } from "./words.ts";

const BUTTON_CLASS = "btn btn-secondary btn-sm";

export const RestoredNotice = (props: {
  isPartlySent: boolean;
  onDiscard: () => void;
}): VNode => (
  <div
    class="alert alert-info d-flex flex-wrap align-items-center justify-content-between gap-2 py-2"
    role="status"
  >
    {props.isPartlySent ? t.restoredPart : t.restored}
    <button type="button" class={BUTTON_CLASS} onClick={props.onDiscard}>
      {t.discard}
    </button>
  </div>
);

export const ConflictNotice = ({ edits }: { edits: FormEdits }): VNode => (
  <div class="alert alert-warning" role="alert">
    {t.conflict}
    <ul class="my-2 text-break">
      {edits.conflicts.map(({ key, label, theirValue }) => (
        <li key={key}>
          {label}: <strong>{theirValue || t.empty}</strong>
        </li>
      ))}
    </ul>
    <div class="d-flex flex-wrap gap-2">
      {(["theirs", "mine"] as const).map((choice) => (
        <button
          key={choice}
          type="button"
          class={BUTTON_CLASS}
          onClick={() => edits.resolve(choice)}
        >
          {t[choice]}
        </button>
      ))}
    </div>
  </div>
);
