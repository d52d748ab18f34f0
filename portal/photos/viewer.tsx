import { ChevronLeft, ChevronRight } from "lucide-preact";
import type { VNode } from "preact";
import { useState } from "preact/hooks";
import { Dialog } from "../ui/dialog.tsx";
import { common } from "../ui/words.ts";
import { Picture } from "./picture.tsx";
import { t } from "./words.ts";

const STEPS: Readonly<Record<string, number>> = { ArrowLeft: -1, ArrowRight: 1 };

/** One photo at a time, as large as the screen allows. */
export function Viewer(props: {
  photos: readonly { id: string; name: string; url: string }[];
  firstId: string;
  onClose: () => void;
}): VNode | null {
  const { photos, onClose } = props;
  const [id, setId] = useState(props.firstId);
  // The photo may have been deleted meanwhile.
  const at = Math.max(
    0,
    photos.findIndex((one) => one.id === id),
  );
  const photo = photos[at];
  if (!photo) return null;
  const move = (step = 0): void =>
    setId((photos.at((at + step) % photos.length) ?? photo).id);
  return (
    <Dialog
      title={photo.name}
      class="viewer"
      onClose={onClose}
      onKeyDown={({ key }) => move(STEPS[key])}
    >
      <Picture
        key={photo.id}
        class="whole-photo mb-3"
        src={photo.url}
        name={photo.name}
      />
      <div class="d-flex flex-wrap align-items-center justify-content-center gap-2">
        {photos.length > 1 && (
          <div class="d-flex align-items-center gap-3 me-sm-auto">
            <button
              type="button"
              class="btn btn-secondary"
              aria-label={t.previous}
              onClick={() => move(-1)}
            >
              <ChevronLeft aria-hidden="true" />
            </button>
            <span role="status">{t.position({ at: at + 1, all: photos.length })}</span>
            <button
              type="button"
              class="btn btn-secondary"
              aria-label={t.next}
              onClick={() => move(1)}
            >
              <ChevronRight aria-hidden="true" />
            </button>
          </div>
        )}
        <div class="d-flex gap-2">
          <a class="btn btn-secondary" href={photo.url} target="_blank" rel="noreferrer">
            {t.original}
          </a>
          <button type="button" class="btn btn-primary" onClick={onClose}>
            {common.close}
          </button>
        </div>
      </div>
    </Dialog>
  );
}
