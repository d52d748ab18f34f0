import { Paperclip } from "lucide-preact";
import type { ComponentChildren, VNode } from "preact";
import { useState } from "preact/hooks";
import { Picture } from "./picture.tsx";
import { Viewer } from "./viewer.tsx";

export interface GalleryFile {
  id: string;
  name: string;
  type: string;
  url: string;
  thumbnailUrl: string | null;
}

const isPicture = ({ type }: GalleryFile): boolean => type.startsWith("image/");

/**
 * Shows attached files. Pictures appear as thumbnails that open the viewer. Other files appear as links that open in a
 * new tab.
 */
export function Gallery({
  files,
  size = "thumbnail",
  renderCaption,
}: {
  files: readonly GalleryFile[];
  /** The CSS class that sets the size of the thumbnails. */
  size?: string;
  renderCaption?: (file: GalleryFile) => ComponentChildren;
}): VNode | null {
  const [viewedId, setViewedId] = useState<string>();
  function openViewer(event: MouseEvent, { id }: GalleryFile): void {
    const hasImage = (event.currentTarget as Element).querySelector("img");
    if (!hasImage || event.ctrlKey || event.metaKey || event.shiftKey) return;
    event.preventDefault();
    setViewedId(id);
  }
  if (files.length === 0) return null;
  return (
    <div class="d-flex flex-wrap align-items-start gap-2 my-2">
      {files.map((file) => (
        <div key={file.id} class="d-flex flex-column gap-1">
          <a
            href={file.url}
            target="_blank"
            rel="noreferrer"
            class="icon-link"
            onClick={(event) => openViewer(event, file)}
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
          {renderCaption?.(file)}
        </div>
      ))}
      {viewedId && (
        <Viewer
          photos={files.filter(isPicture)}
          firstId={viewedId}
          onClose={() => setViewedId(undefined)}
        />
      )}
    </div>
  );
}
