import type { VNode } from "preact";
import { api } from "../api/api.ts";
import { useList } from "../api/hooks.ts";
import { day } from "../language/format.ts";
import { useBuilding, usePerson } from "../shell/person.ts";
import { DialogButton } from "../ui/dialog.tsx";
import type { Values } from "../ui/form.tsx";
import { Listed } from "../ui/loaded.tsx";
import { Badge, Page, Row, Rows } from "../ui/page.tsx";
import { AboutFields, aboutOf, FileField } from "./fields.tsx";
import { audiences, kinds, t } from "./words.ts";

export default function Documents(): VNode {
  const path = { id: useBuilding().id };
  function add(values: Values): Promise<unknown> {
    const file = values.files("file")[0] as File;
    const query = {
      ...aboutOf(values),
      description: values.optional("description"),
      name: file.name,
    };
    return api.post("/buildings/{id}/documents", { path, query, file });
  }
  const adding = usePerson().isManager && (
    <DialogButton title={t.add} opener="primary" draft="document" onSubmit={add}>
      <FileField />
      <AboutFields />
    </DialogButton>
  );
  return (
    <Page title={t.documents} actions={adding}>
      <Listed from={useList("/buildings/{id}/documents", { path })} empty={t.none}>
        {(all) => (
          <Rows>
            {all.map(({ id, title, kind, audience, updatedAt }) => (
              <Row
                key={id}
                href={`/app/documents/${id}`}
                title={title}
                aside={audience !== "residents" && <Badge>{audiences[audience]}</Badge>}
              >
                {kinds[kind]} · {day(updatedAt)}
              </Row>
            ))}
          </Rows>
        )}
      </Listed>
    </Page>
  );
}
