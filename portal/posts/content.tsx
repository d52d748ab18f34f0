/** The components that posts, comments and messages share. */
import type { VNode } from "preact";
import { api, type Flag, type Post } from "../api/api.ts";
import { Gallery, type GalleryFile } from "../photos/gallery.tsx";
import { ActionButton } from "../ui/button.tsx";
import { DialogButton } from "../ui/dialog.tsx";
import { Select, TextArea } from "../ui/fields.tsx";
import { announce, showToast } from "../ui/toast.tsx";
import { common } from "../ui/words.ts";
import { explain, reasons, t } from "./words.ts";

type ContentKind = "posts" | "comments" | "messages";

/** The CSS classes for an inconspicuous button that few users need. */
export const SUBTLE_BUTTON_CLASS =
  "btn-sm border-0 bg-transparent text-body-secondary px-1";

/**
 * Shows the text and files of a post, comment or message. If moderation has hidden it, a note says so; its author and
 * the managers still see the text below that note.
 */
export const ContentBody = ({
  content: { body, status, language, createdAt, review },
  sender,
  files,
  size = "thumbnail",
  mayDeleteFiles,
}: {
  content: Pick<Post, "body" | "status" | "language" | "createdAt" | "review">;
  sender: string;
  files: GalleryFile[];
  /** The CSS class that sets the size of the pictures. */
  size?: string;
  mayDeleteFiles?: boolean;
}): VNode => (
  <>
    {status !== "visible" && (
      <div class="fst-italic text-body-secondary">
        {review ? t.review({ status: review.status }) : t[status]}
      </div>
    )}
    {review?.noteForAuthor && (
      <p class="prose alert alert-warning my-2">
        {t.moderatorNote({ note: review.noteForAuthor })}
      </p>
    )}
    {body && (
      <div class="prose" lang={language}>
        {body}
      </div>
    )}
    <Gallery
      files={files}
      size={size}
      origin={{ sender, at: createdAt }}
      renderCaption={(file) =>
        mayDeleteFiles && <RemoveButton kind="files" id={file.id} title={t.removeFile} />
      }
    />
  </>
);

export const RemoveButton = (props: {
  kind: ContentKind | "files";
  id: string;
  title?: string;
  onDone?: () => void;
}): VNode => (
  <DialogButton
    worksWhenRetired
    title={props.title ?? common.remove}
    class={SUBTLE_BUTTON_CLASS}
    kind="danger"
    explain={explain}
    onSubmit={async () => {
      await api.delete(`/${props.kind}/{id}`, { path: { id: props.id } });
      props.onDone?.();
    }}
    onDone={() => announce(t.removed)}
  >
    <p>{t.forGood}</p>
  </DialogButton>
);

/** Lets a manager show a text again that a moderator has hidden. */
export const AllowButton = ({ caseId }: { caseId: string }): VNode => (
  <ActionButton
    class="btn-sm"
    explain={explain}
    onClick={() => api.post("/moderation/cases/{id}/undo", { path: { id: caseId } })}
  >
    {t.allow}
  </ActionButton>
);

export const ReportButton = ({ kind, id }: { kind: ContentKind; id: string }): VNode => (
  <DialogButton
    title={t.report}
    class={SUBTLE_BUTTON_CLASS}
    draft={`flag/${id}`}
    explain={explain}
    onSubmit={async ({ text, optional }) => {
      const body = { reason: text("reason") as Flag["reason"], note: optional("note") };
      await api.post(`/${kind}/{id}/flags`, { path: { id }, body });
      showToast(t.reported);
    }}
  >
    <Select
      name="reason"
      label={t.why}
      choices={[["", t.choose], ...Object.entries(reasons)]}
    />
    <TextArea name="note" label={t.note} rows={2} maxLength={1_000} optional />
  </DialogButton>
);

export const LoadEarlierButton = ({
  loadMore,
}: {
  loadMore: (() => unknown) | undefined;
}): VNode | null =>
  loadMore ? (
    <button
      type="button"
      class="btn btn-sm btn-secondary mb-3"
      onClick={() => loadMore()}
    >
      {t.earlier}
    </button>
  ) : null;
