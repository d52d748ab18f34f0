import type { VNode } from "preact";
import type { Post } from "../api/api.ts";
import { Field, TextArea } from "../ui/fields.tsx";
import type { Values } from "../ui/form.tsx";
import { t } from "./words.ts";

export const PostFields = ({ of, help }: { of?: Post; help?: string }): VNode => (
  <>
    <Field
      name="title"
      label={t.title}
      initial={of?.title ?? undefined}
      maxLength={140}
      autocomplete="off"
    />
    <TextArea
      name="body"
      label={t.text}
      help={help}
      initial={of?.body ?? undefined}
      rows={6}
      maxLength={10_000}
    />
  </>
);

export const textOf = ({ text }: Values): { title: string; body: string } => ({
  title: text("title"),
  body: text("body"),
});
