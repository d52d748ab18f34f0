import type { VNode } from "preact";
import type { Post } from "../api/api.ts";
import { Field, TextArea } from "../ui/fields.tsx";
import type { Values } from "../ui/form.tsx";
import { t } from "./words.ts";

export const PostTitle = ({ of }: { of?: Post | undefined }): VNode => (
  <Field
    name="title"
    label={t.title}
    initial={of?.title ?? undefined}
    maxLength={140}
    autocomplete="off"
  />
);

export const PostBody = ({
  of,
  help,
}: {
  of?: Post | undefined;
  help?: string;
}): VNode => (
  <TextArea
    name="body"
    label={t.text}
    help={help}
    initial={of?.body ?? undefined}
    rows={6}
    maxLength={10_000}
  />
);

export const PostFields = ({ of }: { of?: Post }): VNode => (
  <>
    <PostTitle of={of} />
    <PostBody of={of} />
  </>
);

export const textOf = ({ text }: Values): { title: string; body: string } => ({
  title: text("title"),
  body: text("body"),
});
