import type { VNode } from "preact";
import type { Post } from "../api/api.ts";
import { Field, TextArea } from "../ui/fields.tsx";
import type { FormValues } from "../ui/form.tsx";
import { t } from "./words.ts";

export const PostTitle = ({ post }: { post?: Post | undefined }): VNode => (
  <Field
    name="title"
    label={t.title}
    initial={post?.title ?? undefined}
    maxLength={140}
    autocomplete="off"
  />
);

export const PostBody = ({
  post,
  help,
}: {
  post?: Post | undefined;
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

export const PostFields = ({ post }: { post?: Post }): VNode => (
  <>
    <PostTitle post={post} />
    <PostBody post={post} />
  </>
);

export const readPostText = ({ text }: FormValues): { title: string; body: string } => ({
  title: text("title"),
  body: text("body"),
});
