import type { VNode } from "preact";
import type { BuildingDocument } from "../api/api.ts";
import { Field, Select, TextArea } from "../ui/fields.tsx";
import type { FormValues } from "../ui/form.tsx";
import { audiences, kinds, t } from "./words.ts";

type DocumentMetadata = Pick<BuildingDocument, "title" | "kind" | "audience">;

export const FileField = (): VNode => (
  <Field
    name="file"
    label={t.file}
    help={t.fileHelp}
    type="file"
    accept="application/pdf,image/*"
  />
);

export const MetadataFields = ({ doc }: { doc?: BuildingDocument }): VNode => (
  <>
    <Field name="title" label={t.title} initial={doc?.title} />
    <Select
      name="kind"
      label={t.kind}
      initial={doc?.kind}
      choices={Object.entries(kinds)}
    />
    <Select
      name="audience"
      label={t.audience}
      initial={doc?.audience}
      choices={Object.entries(audiences)}
    />
    <TextArea
      name="description"
      label={t.description}
      initial={doc?.description ?? ""}
      rows={2}
      optional
    />
  </>
);

export const readMetadata = ({ text }: FormValues): DocumentMetadata =>
  ({
    title: text("title"),
    kind: text("kind"),
    audience: text("audience"),
  }) as DocumentMetadata;
