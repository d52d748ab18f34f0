import { Paperclip } from "lucide-preact";
import type { ComponentChildren, VNode } from "preact";
import { useState } from "preact/hooks";
import { Picture } from "./picture.tsx";
import { Viewer } from "./viewer.tsx";

export interface Shown {
  id: string;
  name: string;
  type: string;
  url: string;
  thumbnailUrl: string | null;
}

const isPicture = ({ type }: Shown): boolean => type.startsWith("image/");

/** Pictures as thumbnails that open the viewer. Other files show their names, and open in a tab of their own. */
export function Gallery({
  of,
  size = "thumbnail",
  below,
}: {
  of: readonly Shown[];
  /** The class of a thumbnail. */
  size?: string;
  below?: (file: Shown) => ComponentChildren;
}): VNode | null {
  const [viewed, setViewed] = useState<string>();
  function view(event: MouseEvent, { id }: Shown): void {
    const isShown = (event.currentTarget as Element).querySelector("img");
    if (!isShown || event.ctrlKey || event.metaKey || event.shiftKey) return;
    event.preventDefault();
    setViewed(id);
  }
  if (of.length === 0) return null;
  return (
    <div class="d-flex flex-wrap align-items-start gap-2 my-2">
      {of.map((file) => (
        <div key={file.id} class="d-flex flex-column gap-1">
          <a
            href={file.url}
            target="_blank"
            rel="noreferrer"
            class="icon-link"
            onClick={(event) => view(event, file)}
          >
            {isPicture(file) ? (
              <Picture
                class={size}
                src={file.thumbnailUrl ?? file.url}
                name={file.name}
              />
            ) : (
              <>
                <Paperclip aria-hidden="true" /> {file.name}
              </>
            )}
          </a>
          {below?.(file)}
        </div>
      ))}
      {viewed && (
        <Viewer
          photos={of.filter(isPicture)}
          firstId={viewed}
          onClose={() => setViewed(undefined)}
        />
      )}
    </div>
  );
}
