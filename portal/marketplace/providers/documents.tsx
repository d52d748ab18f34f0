/** Lists and uploads the documents that a provider shows to managers, such as a trade licence. */
import type { VNode } from "preact";
import { api, download, type ProviderDocument } from "../../api/api.ts";
import { useAllPages } from "../../api/hooks.ts";
import { formatDay } from "../../language/format.ts";
import { ActionButton } from "../../ui/button.tsx";
import { DialogButton } from "../../ui/dialog.tsx";
import { Field, Select } from "../../ui/fields.tsx";
import type { FormValues } from "../../ui/form.tsx";
import { PagedList } from "../../ui/loaded.tsx";
import { Row, Rows } from "../../ui/page.tsx";
import { common } from "../../ui/words.ts";
import { explain } from "../error-texts.ts";
import { joinWithDots } from "../parts.tsx";
import { kinds, t } from "./words.ts";

export function Documents({
  providerId: id,
  isOwn,
}: {
  providerId: string;
  isOwn: boolean;
}): VNode {
  const documents = useAllPages("/providers/{id}/documents", { path: { id } });
  function upload({ text, optional, files }: FormValues): Promise<unknown> {
    const file = files("file")[0] as File;
    const lastDay = optional("lastDay");
    return api.post("/providers/{id}/documents", {
      path: { id },
      query: {
        kind: text("kind") as ProviderDocument["kind"],
        name: file.name,
        expiresAt: lastDay && `${lastDay}T23:59:59Z`,
      },
      file,
    });
  }
  return (
    <section>
      <div class="d-flex flex-wrap align-items-center justify-content-between gap-2 mb-2">
        <h2 class="h5 mb-0">{t.documents}</h2>
        {isOwn && (
          <DialogButton
            title={t.addDocument}
            submit={common.save}
            explain={explain}
            onSubmit={upload}
          >
            <Select name="kind" label={t.kind} choices={Object.entries(kinds)} />
            <Field
              name="file"
              label={t.file}
              help={t.fileHelp}
              type="file"
              accept="application/pdf,image/*"
            />
            <Field
              name="lastDay"
              label={t.validUntil}
              help={t.expiryHelp}
              type="date"
              optional
            />
          </DialogButton>
        )}
      </div>
      <PagedList query={documents} empty={isOwn ? t.noOwnDocuments : t.noDocuments}>
        {(items) => (
          <Rows>
            {items.map((item) => (
              <DocumentRow key={item.id} providerDocument={item} isOwn={isOwn} />
            ))}
          </Rows>
        )}
      </PagedList>
    </section>
  );
}

function DocumentRow({
  providerDocument,
  isOwn,
}: {
  providerDocument: ProviderDocument;
  isOwn: boolean;
}): VNode {
  const route = "/providers/{id}/documents/{documentId}";
  const path = { id: providerDocument.providerId, documentId: providerDocument.id };
  return (
    <Row
      title={kinds[providerDocument.kind]}
      aside={
        <>
          <ActionButton
            class="btn-sm"
            label={`${t.download}: ${providerDocument.name}`}
            onClick={() => download(providerDocument.name, "get", route, { path })}
          >
            {t.download}
          </ActionButton>
          {isOwn && (
            <DialogButton
              title={common.remove}
              class="btn-sm"
              kind="danger"
              onSubmit={() => api.delete(route, { path })}
            >
              <p>{providerDocument.name}</p>
            </DialogButton>
          )}
        </>
      }
    >
      {joinWithDots(
        providerDocument.name,
        providerDocument.expiresAt &&
          `${t.validUntil} ${formatDay(providerDocument.expiresAt, "UTC")}`,
      )}
    </Row>
  );
}
