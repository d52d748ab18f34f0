import type { VNode } from "preact";
import { api, type Post, type PostComment } from "../api/api.ts";
import { useList } from "../api/hooks.ts";
import { patchChanges } from "../api/patch-changes.ts";
import { ReportOffer } from "../danger/offer.tsx";
import { ago } from "../language/format.ts";
import { Avatar } from "../photos/avatar.tsx";
import type { Shown } from "../photos/gallery.tsx";
import { manages, usePerson } from "../shell/person.ts";
import { ThreadSummary } from "../summary/summary.tsx";
import { DialogButton } from "../ui/dialog.tsx";
import { TextArea } from "../ui/fields.tsx";
import { Form } from "../ui/form.tsx";
import { Loaded } from "../ui/loaded.tsx";
import { Card } from "../ui/page.tsx";
import { common } from "../ui/words.ts";
import { useFiles } from "./files.ts";
import { Earlier, QUIET, Remove, Report, Said } from "./said.tsx";
import { explain, t } from "./words.ts";

const LONGEST = 3_000;

export function Comments({ post: { id, buildingId, expired } }: { post: Post }): VNode {
  const path = { id };
  const comments = useList("/posts/{id}/comments", { path });
  const filesOf = useFiles(comments.data);
  return (
    <Card title={t.comments}>
      <ThreadSummary type="post" id={id} comments={comments.data} />
      <Earlier more={comments.more} />
      <Loaded from={comments}>
        {(items) =>
          items
            .toReversed()
            .map((one) => <Comment key={one.id} of={one} files={filesOf(one)} />)
        }
      </Loaded>
      {!expired && (
        <Form
          draft={`post/${id}/comment`}
          submit={common.send}
          explain={explain}
          clears
          onSubmit={({ text }) =>
            api.post("/posts/{id}/comments", { path, body: { body: text("body") } })
          }
        >
          <ReportOffer buildingId={buildingId}>
            <TextArea name="body" label={t.comment} rows={2} maxLength={LONGEST} />
          </ReportOffer>
        </Form>
      )}
    </Card>
  );
}

function Comment({ of, files }: { of: PostComment; files: Shown[] }): VNode {
  const { me } = usePerson();
  const { id, body } = of;
  const [isOwn, isManager] = [of.authorId === me.id, manages(me, of.buildingId)];
  return (
    <article class="d-flex gap-2 mb-3">
      <Avatar name={of.authorName} userId={of.authorId} isSmall />
      <div class="row-text">
        <div class="small">
          <strong>{of.authorName}</strong>
          <span class="text-body-secondary">
            {" "}
            · {ago(of.createdAt)}
            {of.editedAt && ` · ${t.edited}`}
          </span>
        </div>
        <Said of={of} files={files} />
        {body !== null && of.status !== "removed" && (
          <div class="d-flex flex-wrap gap-2">
            {isOwn && (
              <DialogButton
                title={common.edit}
                submit={common.save}
                isEditing
                class={QUIET}
                draft={`comment/${id}/edit`}
                explain={explain}
                onSubmit={({ text }) =>
                  patchChanges("/comments/{id}", {
                    stored: of,
                    path: { id },
                    body: { body: text("body") },
                  })
                }
              >
                <TextArea name="body" label={t.text} initial={body} maxLength={LONGEST} />
              </DialogButton>
            )}
            {isOwn || isManager ? (
              <Remove kind="comments" id={id} />
            ) : (
              <Report kind="comments" id={id} />
            )}
          </div>
        )}
      </div>
    </article>
  );
}
