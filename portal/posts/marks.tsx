import type { VNode } from "preact";
import type { Post } from "../api/api.ts";
import { texts } from "../language/texts.ts";
import { Badge } from "../ui/page.tsx";

export const marks = texts("posts/marks");

export const PostTags = ({
  post: { kind, pinned },
}: {
  post: Pick<Post, "kind" | "pinned">;
}): VNode => (
  <>
    {kind !== "post" && (
      <Badge tone={kind === "emergency" ? "danger" : "info"}>{marks[kind]}</Badge>
    )}
    {pinned && <Badge>{marks.pinned}</Badge>}
  </>
);
