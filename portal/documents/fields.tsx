import type { VNode } from "preact";
import type { BuildingDocument } from "../api/api.ts";
import { Field, Select, TextArea } from "../ui/fields.tsx";
import type { Values } from "../ui/form.tsx";
import { audiences, kinds, t } from "./words.ts";

type About = Pick<BuildingDocument, "title" | "kind" | "audience">;

export const FileField = (): VNode => (
  <Field
    name="file"
    label={t.file}
    help={t.fileHelp}
    type="file"
    accept="application/pdf,image/*"
  />
);

export const AboutFields = ({ of }: { of?: BuildingDocument }): VNode => (
  <>
    <Field name="title" label={t.title} initial={of?.title} />
    <Select
      name="kind"
      label={t.kind}
      initial={of?.kind}
      choices={Object.entries(kinds)}
    />
    <Select
      name="audience"
      label={t.audience}
      initial={of?.audience}
      choices={Object.entries(audiences)}
    />
    <TextArea
      name="description"
      label={t.description}
      initial={of?.description ?? ""}
      rows={2}
      optional
    />
  </>
);

export const aboutOf = ({ text }: Values): About =>
  ({ title: text("title"), kind: text("kind"), audience: text("audience") }) as About;
