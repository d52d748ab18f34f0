import type { VNode } from "preact";
import { api } from "../api/api.ts";
import { useList } from "../api/hooks.ts";
import { formatDay } from "../language/format.ts";
import { useBuilding, usePerson } from "../shell/person.ts";
import { DialogButton } from "../ui/dialog.tsx";
import type { FormValues } from "../ui/form.tsx";
import { PagedList } from "../ui/loaded.tsx";
import { Badge, Page, Row, Rows } from "../ui/page.tsx";
import { FileField, MetadataFields, readMetadata } from "./fields.tsx";
import { audiences, kinds, t } from "./words.ts";

export default function Documents(): VNode {
  const path = { id: useBuilding().id };
  function add(values: FormValues): Promise<unknown> {
    const file = values.files("file")[0] as File;
    const query = {
      ...readMetadata(values),
      description: values.optional("description"),
      name: file.name,
    };
    return api.post("/buildings/{id}/documents", { path, query, file });
  }
  const addButton = usePerson().isManager && (
    <DialogButton title={t.add} openerKind="primary" draft="document" onSubmit={add}>
      <FileField />
      <MetadataFields />
    </DialogButton>
  );
  return (
    <Page title={t.documents} actions={addButton}>
      <PagedList query={useList("/buildings/{id}/documents", { path })} empty={t.none}>
        {(documents) => (
          <Rows>
            {documents.map(({ id, title, kind, audience, updatedAt }) => (
              <Row
                key={id}
                href={`/app/documents/${id}`}
                title={title}
                aside={audience !== "residents" && <Badge>{audiences[audience]}</Badge>}
              >
                {kinds[kind]} · {formatDay(updatedAt)}
              </Row>
            ))}
          </Rows>
        )}
      </PagedList>
    </Page>
  );
}
