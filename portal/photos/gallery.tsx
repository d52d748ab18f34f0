import { Paperclip } from "lucide-preact";
import type { VNode } from "preact";

export interface Shown {
  id: string;
  name: string;
  type: string;
  url: string;
  thumbnailUrl: string | null;
}

/** Pictures as thumbnails, other files by their names. Each opens in a tab of its own. */
export function Gallery({ of }: { of: readonly Shown[] }): VNode | null {
  if (of.length === 0) return null;
  return (
    <div class="d-flex flex-wrap align-items-start gap-2 my-2">
      {of.map(({ id, name, type, url, thumbnailUrl }) => (
        <a key={id} href={url} target="_blank" rel="noreferrer" class="icon-link">
          {type.startsWith("image/") ? (
            <img class="thumbnail rounded border" src={thumbnailUrl ?? url} alt={name} />
          ) : (
            <>
              <Paperclip aria-hidden="true" /> {name}
            </>
          )}
        </a>
      ))}
    </div>
  );
}
