/** The one picture of a person or a room, as a part of their form. */
import { ImagePlus } from "lucide-preact";
import type { ComponentChildren, VNode } from "preact";
import { Cover } from "./cover.tsx";
import { Source, useObjectUrl } from "./picker.tsx";
import { t } from "./words.ts";

/** null: the stored picture is to be removed. undefined: it stays. */
export type PictureChange = File | null | undefined;

export function PictureField(props: {
  stored: string | null | undefined;
  change: PictureChange;
  onChange: (change: PictureChange) => void;
  class?: string;
  /** Shown without a picture. */
  children: ComponentChildren;
}): VNode {
  const { stored, change, onChange } = props;
  const chosen = useObjectUrl(change);
  const url = change === undefined ? stored : chosen;
  return (
    <div class="d-flex align-items-center gap-3 mb-3">
      <Cover url={url} class={`cover-lg ${props.class ?? ""}`}>
        {props.children}
      </Cover>
      <div class="d-flex flex-wrap gap-2">
        <Source
          icon={ImagePlus}
          text={t.chooseOne}
          onPick={([file]) => file && onChange(file)}
          isSingle
        />
        {url && (
          <button
            type="button"
            class="btn btn-secondary"
            onClick={() => onChange(stored ? null : undefined)}
          >
            {t.removeOne}
          </button>
        )}
      </div>
    </div>
  );
}
