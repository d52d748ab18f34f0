import type { VNode } from "preact";
import type { Post } from "../api/api.ts";
import { Field, TextArea } from "../ui/fields.tsx";
import type { FormValues } from "../ui/form.tsx";
import { t } from "./words.ts";

export const PostTitle = ({ of: post }: { of?: Post | undefined }): VNode => (
  <Field
    name="title"
    label={t.title}
    initial={post?.title ?? undefined}
    maxLength={140}
    autocomplete="off"
  />
);

export const PostBody = ({
  of: post,
  help,
}: {
  of?: Post | undefined;
  help?: string;
}): VNode => (
  <TextArea
    name="body"
    label={t.text}
    help={help}
    initial={post?.body ?? undefined}
    rows={6}
    maxLength={10_000}
  />
);

export const PostFields = ({ of: post }: { of?: Post }): VNode => (
  <>
    <PostTitle of={post} />
    <PostBody of={post} />
  </>
);

export const readPostText = ({ text }: FormValues): { title: string; body: string } => ({
  title: text("title"),
  body: text("body"),
});
