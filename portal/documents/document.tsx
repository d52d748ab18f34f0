import { Download } from "lucide-preact";
import type { VNode } from "preact";
import { useLocation } from "preact-iso/router";
import { api, type BuildingDocument, saveAs } from "../api/api.ts";
import { useApi } from "../api/hooks.ts";
import { patchChanges } from "../api/patch-changes.ts";
import { formatDay } from "../language/format.ts";
import { MarkAsRead } from "../notifications/mark-as-read.ts";
import { manages, usePerson } from "../shell/person.ts";
import { ActionButton } from "../ui/button.tsx";
import { DialogButton } from "../ui/dialog.tsx";
import { WhenLoaded } from "../ui/loaded.tsx";
import { Card, FactList, Page } from "../ui/page.tsx";
import { common } from "../ui/words.ts";
import { FileField, MetadataFields, readMetadata } from "./fields.tsx";
import { audiences, kinds, t } from "./words.ts";

export default function DocumentView({ id }: { id: string }): VNode {
  const { me } = usePerson();
  const documentQuery = useApi("/documents/{id}", { path: { id } });
  // Fetch the document again to get a fresh download link, because links expire after a few minutes.
  async function save(): Promise<void> {
    const { file } = await api.get("/documents/{id}", { path: { id } });
    saveAs(file.name, file.url);
  }
  return (
    <Page title={documentQuery.data?.title ?? t.documents} back="/app/documents">
      <WhenLoaded query={documentQuery}>
        {(doc) => (
          <Card>
            <MarkAsRead type="document" ids={[doc.id]} />
            {doc.description && <p class="prose">{doc.description}</p>}
            <FactList
              facts={[
                [t.kind, kinds[doc.kind]],
                [t.audience, audiences[doc.audience]],
                [t.changed, formatDay(doc.updatedAt)],
                [t.file, doc.file.name],
              ]}
            />
            <div class="d-flex flex-wrap gap-2 mt-3">
              <ActionButton worksWhenRetired kind="primary" onClick={save}>
                <Download aria-hidden="true" /> {t.download}
              </ActionButton>
              {manages(me, doc.buildingId) && <ManagerButtons doc={doc} />}
            </div>
          </Card>
        )}
      </WhenLoaded>
    </Page>
  );
}

function ManagerButtons({ doc }: { doc: BuildingDocument }): VNode {
  const { route } = useLocation();
  const path = { id: doc.id };
  async function remove(): Promise<void> {
    await api.delete("/documents/{id}", { path });
    route("/app/documents", true);
  }
  return (
    <>
      <DialogButton
        title={common.edit}
        submit={common.save}
        isEditing
        onSubmit={(values) =>
          patchChanges("/documents/{id}", {
            stored: doc,
            path,
            body: {
              ...readMetadata(values),
              description: values.optional("description") ?? null,
            },
          })
        }
      >
        <MetadataFields doc={doc} />
      </DialogButton>
      <DialogButton
        title={t.replace}
        onSubmit={({ files }) =>
          api.post("/documents/{id}/revisions", { path, file: files("file")[0] as File })
        }
      >
        <FileField />
      </DialogButton>
      <DialogButton
        worksWhenRetired
        title={common.remove}
        kind="danger"
        onSubmit={remove}
      >
        <p>{t.removeWarning}</p>
      </DialogButton>
    </>
  );
}
