import type { VNode } from "preact";
import type { Post } from "../api/api.ts";
import { words } from "../language/language.ts";
import { Badge } from "../ui/page.tsx";

export const marks = words({
  announcement: ["Announcement", "Ankündigung", "Оголошення"],
  emergency: ["Emergency", "Notfall", "Надзвичайна ситуація"],
  pinned: ["Pinned", "Angeheftet", "Закріплено"],
});

export const Marks = ({
  of: { kind, pinned },
}: {
  of: Pick<Post, "kind" | "pinned">;
}): VNode => (
  <>
    {kind !== "post" && (
      <Badge tone={kind === "emergency" ? "danger" : "info"}>{marks[kind]}</Badge>
    )}
    {pinned && <Badge>{marks.pinned}</Badge>}
  </>
);
