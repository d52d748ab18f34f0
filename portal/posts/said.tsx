/** What posts, comments and messages have in common. */
import type { VNode } from "preact";
import { api, type Flag, type Post } from "../api/api.ts";
import { Gallery, type Shown } from "../photos/gallery.tsx";
import { DialogButton } from "../ui/dialog.tsx";
import { Select, TextArea } from "../ui/fields.tsx";
import { tell } from "../ui/toast.tsx";
import { common } from "../ui/words.ts";
import { explain, reasons, t } from "./words.ts";

type Kind = "posts" | "comments" | "messages";

/** The look of a button that few people need. */
export const QUIET = "btn-sm border-0 bg-transparent text-body-secondary px-1";

/** Its author and the managers can still read a hidden text. */
export const Said = ({
  of: { body, status },
  files,
  size = "thumbnail",
}: {
  of: Pick<Post, "body" | "status">;
  files: Shown[];
  /** The class of a picture. */
  size?: string;
}): VNode => (
  <>
    {status !== "visible" && (
      <div class="fst-italic text-body-secondary">{t[status]}</div>
    )}
    {body && <div class="prose">{body}</div>}
    <Gallery of={files} size={size} />
  </>
);

export const Remove = (props: { kind: Kind; id: string; onDone?: () => void }): VNode => (
  <DialogButton
    title={common.remove}
    class={QUIET}
    kind="danger"
    explain={explain}
    onSubmit={async () => {
      await api.delete(`/${props.kind}/{id}`, { path: { id: props.id } });
      props.onDone?.();
    }}
  >
    <p>{t.forGood}</p>
  </DialogButton>
);

export const Report = ({ kind, id }: { kind: Kind; id: string }): VNode => (
  <DialogButton
    title={t.report}
    class={QUIET}
    draft={`flag/${id}`}
    explain={explain}
    onSubmit={async ({ text, optional }) => {
      const body = { reason: text("reason") as Flag["reason"], note: optional("note") };
      await api.post(`/${kind}/{id}/flags`, { path: { id }, body });
      tell(t.reported);
    }}
  >
    <Select name="reason" label={t.why} choices={Object.entries(reasons)} />
    <TextArea name="note" label={t.note} rows={2} maxLength={1_000} optional />
  </DialogButton>
);

export const Earlier = ({ more }: { more: (() => unknown) | undefined }): VNode | null =>
  more ? (
    <button type="button" class="btn btn-sm btn-secondary mb-3" onClick={() => more()}>
      {t.earlier}
    </button>
  ) : null;
