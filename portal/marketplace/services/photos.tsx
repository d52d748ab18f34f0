import type { VNode } from "preact";
import { useState } from "preact/hooks";
import { api } from "../../api/api.ts";
import { useAllPages } from "../../api/hooks.ts";
import { Gallery } from "../../photos/gallery.tsx";
import { DialogButton } from "../../ui/dialog.tsx";
import { Field } from "../../ui/fields.tsx";
import type { FormValues } from "../../ui/form.tsx";
import { WhenLoaded } from "../../ui/loaded.tsx";
import { Card } from "../../ui/page.tsx";
import { common } from "../../ui/words.ts";
import { explain } from "../error-texts.ts";
import { t } from "./words.ts";

export function Photos({
  listingId: id,
  canChange,
}: {
  listingId: string;
  canChange: boolean;
}): VNode | null {
  const photos = useAllPages("/listings/{id}/photos", { path: { id } });
  if (!canChange && !photos.error && !photos.data?.length) return null;
  return (
    <Card title={t.photos}>
      <WhenLoaded query={photos}>
        {(items) => (
          <Gallery
            files={items}
            size="service-photo"
            renderCaption={(photo) =>
              canChange && (
                <DialogButton
                  title={common.remove}
                  class="btn-sm"
                  kind="danger"
                  onSubmit={() =>
                    api.delete("/listings/{id}/photos/{photoId}", {
                      path: { id, photoId: photo.id },
                    })
                  }
                >
                  <p>{photo.name}</p>
                </DialogButton>
              )
            }
          />
        )}
      </WhenLoaded>
      {canChange && <Upload listingId={id} />}
    </Card>
  );
}

function Upload({ listingId: id }: { listingId: string }): VNode {
  const [progress, setProgress] = useState("");
  async function send({ files }: FormValues): Promise<void> {
    const photoFiles = files("photos");
    try {
      for (const [index, file] of photoFiles.entries()) {
        setProgress(t.sending({ at: index + 1, all: photoFiles.length }));
        await api.post("/listings/{id}/photos", {
          path: { id },
          query: { name: file.name },
          file,
          part: `${file.name} ${file.size}`,
        });
      }
    } finally {
      setProgress("");
    }
  }
  return (
    <DialogButton
      title={t.addPhotos}
      submit={common.save}
      explain={explain}
      onSubmit={send}
    >
      <Field
        name="photos"
        label={t.photos}
        help={t.photosHelp}
        type="file"
        accept="image/*"
        multiple
      />
      <p role="status">{progress}</p>
    </DialogButton>
  );
}
