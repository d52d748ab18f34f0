import { Download } from "lucide-preact";
import type { VNode } from "preact";
import { useLocation } from "preact-iso/router";
import { api, type BuildingDocument, saveAs } from "../api/api.ts";
import { useApi } from "../api/hooks.ts";
import { patchChanges } from "../api/patch-changes.ts";
import { day } from "../language/format.ts";
import { manages, usePerson } from "../shell/person.ts";
import { ActionButton } from "../ui/button.tsx";
import { DialogButton } from "../ui/dialog.tsx";
import { Loaded } from "../ui/loaded.tsx";
import { Card, Facts, Page } from "../ui/page.tsx";
import { common } from "../ui/words.ts";
import { AboutFields, aboutOf, FileField } from "./fields.tsx";
import { audiences, kinds, t } from "./words.ts";

export default function OneDocument({ id }: { id: string }): VNode {
  const { me } = usePerson();
  const found = useApi("/documents/{id}", { path: { id } });
  // The link to the file lasts some minutes only, so a new one is asked for.
  async function save(): Promise<void> {
    const { file } = await api.get("/documents/{id}", { path: { id } });
    saveAs(file.name, file.url);
  }
  return (
    <Page title={found.data?.title ?? t.documents} back="/app/documents">
      <Loaded from={found}>
        {(one) => (
          <Card>
            {one.description && <p class="prose">{one.description}</p>}
            <Facts
              of={[
                [t.kind, kinds[one.kind]],
                [t.audience, audiences[one.audience]],
                [t.changed, day(one.updatedAt)],
                [t.file, one.file.name],
              ]}
            />
            <div class="d-flex flex-wrap gap-2 mt-3">
              <ActionButton kind="primary" onClick={save}>
                <Download aria-hidden="true" /> {t.download}
              </ActionButton>
              {manages(me, one.buildingId) && <Changes of={one} />}
            </div>
          </Card>
        )}
      </Loaded>
    </Page>
  );
}

function Changes({ of }: { of: BuildingDocument }): VNode {
  const { route } = useLocation();
  const path = { id: of.id };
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
            stored: of,
            path,
            body: {
              ...aboutOf(values),
              description: values.optional("description") ?? null,
            },
          })
        }
      >
        <AboutFields of={of} />
      </DialogButton>
      <DialogButton
        title={t.replace}
        onSubmit={({ files }) =>
          api.post("/documents/{id}/revisions", { path, file: files("file")[0] as File })
        }
      >
        <FileField />
      </DialogButton>
      <DialogButton title={common.remove} kind="danger" onSubmit={remove}>
        <p>{t.removeWarning}</p>
      </DialogButton>
    </>
  );
}
