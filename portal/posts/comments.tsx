import type { VNode } from "preact";
import { api, type Post, type PostComment } from "../api/api.ts";
import { useList } from "../api/hooks.ts";
import { patchChanges } from "../api/patch-changes.ts";
import { ReportOffer } from "../danger/offer.tsx";
import { useSentTexts } from "../danger/sent-texts.ts";
import { formatTimeAgo } from "../language/format.ts";
import { Avatar } from "../photos/avatar.tsx";
import type { GalleryFile } from "../photos/gallery.tsx";
import { manages, usePerson } from "../shell/person.ts";
import { ThreadSummary } from "../summary/summary.tsx";
import { DialogButton } from "../ui/dialog.tsx";
import { TextArea } from "../ui/fields.tsx";
import { Form } from "../ui/form.tsx";
import { WhenLoaded } from "../ui/loaded.tsx";
import { Card } from "../ui/page.tsx";
import { announce } from "../ui/toast.tsx";
import { common } from "../ui/words.ts";
import {
  AllowButton,
  ContentBody,
  LoadEarlierButton,
  RemoveButton,
  ReportButton,
  SUBTLE_BUTTON_CLASS,
} from "./content.tsx";
import { useFiles } from "./files.ts";
import { explain, t } from "./words.ts";

const MAX_COMMENT_LENGTH = 3_000;

export function Comments({ post: { id, buildingId, expired } }: { post: Post }): VNode {
  const path = { id };
  const comments = useList("/posts/{id}/comments", { path });
  const getFiles = useFiles(comments.data);
  const sent = useSentTexts(id);
  return (
    <Card title={t.comments}>
      <ThreadSummary type="post" id={id} comments={comments.data} />
      <LoadEarlierButton loadMore={comments.loadMore} />
      <WhenLoaded query={comments}>
        {(items) =>
          items
            .toReversed()
            .map((comment) => (
              <Comment key={comment.id} comment={comment} files={getFiles(comment)} />
            ))
        }
      </WhenLoaded>
      {!expired && (
        <Form
          draft={`post/${id}/comment`}
          submit={common.send}
          explain={explain}
          resetsOnSuccess
          onDone={() => announce(common.sent)}
          onSubmit={({ text }) =>
            sent.add(
              text("body"),
              api.post("/posts/{id}/comments", { path, body: { body: text("body") } }),
            )
          }
        >
          <ReportOffer buildingId={buildingId} sent={sent}>
            <TextArea
              name="body"
              label={t.comment}
              rows={2}
              maxLength={MAX_COMMENT_LENGTH}
            />
          </ReportOffer>
        </Form>
      )}
    </Card>
  );
}

function Comment({
  comment,
  files,
}: {
  comment: PostComment;
  files: GalleryFile[];
}): VNode {
  const { me } = usePerson();
  const { id, body } = comment;
  const [isOwn, isManager] = [
    comment.authorId === me.id,
    manages(me, comment.buildingId),
  ];
  if (body === null)
    return (
      <article class="mb-3">
        <ContentBody content={comment} sender="" files={[]} />
      </article>
    );
  return (
    <article class="d-flex gap-2 mb-3">
      <Avatar name={comment.authorName} userId={comment.authorId} isSmall />
      <div class="row-text">
        <div class="small">
          <strong>{comment.authorName}</strong>
          <span class="text-body-secondary">
            {" "}
            · {formatTimeAgo(comment.createdAt)}
            {comment.editedAt && ` · ${t.edited}`}
          </span>
        </div>
        <ContentBody content={comment} sender={comment.authorName} files={files} />
        <div class="d-flex flex-wrap gap-2">
          {isOwn && (
            <DialogButton
              title={common.edit}
              submit={common.save}
              isEditing
              class={SUBTLE_BUTTON_CLASS}
              draft={`comment/${id}/edit`}
              explain={explain}
              onSubmit={({ text }) =>
                patchChanges("/comments/{id}", {
                  stored: comment,
                  path: { id },
                  body: { body: text("body") },
                })
              }
            >
              <TextArea
                name="body"
                label={t.text}
                initial={body}
                maxLength={MAX_COMMENT_LENGTH}
              />
            </DialogButton>
          )}
          {isManager && comment.review?.status === "rejected" && (
            <AllowButton caseId={comment.review.caseId} />
          )}
          {isOwn || isManager ? (
            <RemoveButton kind="comments" id={id} />
          ) : (
            <ReportButton kind="comments" id={id} />
          )}
        </div>
      </div>
    </article>
  );
}
