import type { VNode } from "preact";
import { useEffect } from "preact/hooks";
import { useLocation } from "preact-iso/router";
import { api, type Post } from "../api/api.ts";
import { useApi } from "../api/hooks.ts";
import { patchChanges } from "../api/patch-changes.ts";
import { ReportOffer } from "../danger/offer.tsx";
import { formatDateTime } from "../language/format.ts";
import { MarkAsRead } from "../notifications/mark-as-read.ts";
import { Avatar } from "../photos/avatar.tsx";
import { PhotoDescriptions } from "../photos/descriptions.tsx";
import { PhotoPicker, usePhotos } from "../photos/picker.tsx";
import { manages, usePerson } from "../shell/person.ts";
import { ActionButton } from "../ui/button.tsx";
import { DialogButton } from "../ui/dialog.tsx";
import type { FormValues } from "../ui/form.tsx";
import { WhenLoaded } from "../ui/loaded.tsx";
import { Badge, Card, Page } from "../ui/page.tsx";
import { common } from "../ui/words.ts";
import { Comments } from "./comments.tsx";
import {
  AllowButton,
  ContentBody,
  RemoveButton,
  ReportButton,
  SUBTLE_BUTTON_CLASS,
} from "./content.tsx";
import { PostFields, readPostText } from "./fields.tsx";
import { uploadPhotos, useFiles } from "./files.ts";
import { PostTags } from "./marks.tsx";
import { explain, t } from "./words.ts";

/**
 * For this long after publishing or editing, the author still sees safety advice if the post describes a danger. The
 * author may have submitted the form before the advice appeared there.
 */
const ADVICE_DURATION_MS = 15 * 60_000;

export default function PostView({ id }: { id: string }): VNode {
  const post = useApi("/posts/{id}", { path: { id } });
  return <WhenLoaded query={post}>{(data) => <PostDetails post={data} />}</WhenLoaded>;
}

function PostDetails({ post }: { post: Post }): VNode {
  const { id, authorName, publishedAt, editedAt, readCount, status } = post;
  const { me, buildings } = usePerson();
  // `building` is undefined for a user whose claim to a flat isn't confirmed yet. That user may read public notices,
  // but can't comment or act on them.
  const building = buildings.find((candidate) => candidate.id === post.buildingId);
  const getFiles = useFiles([post]);
  const countsAsReader = building !== undefined && post.authorId !== me.id;
  useEffect(() => {
    // A failure is ignored, because this request only updates the post's number of readers.
    if (countsAsReader) api.post("/posts/{id}/read", { path: { id } }).catch(() => {});
  }, [id, countsAsReader]);
  const isJustWritten =
    post.authorId === me.id &&
    post.kind === "post" &&
    Date.now() - Date.parse(editedAt ?? publishedAt) < ADVICE_DURATION_MS;
  const metadata = [
    authorName,
    formatDateTime(publishedAt, building?.timeZone),
    editedAt && t.edited,
    post.audience.type === "unit" &&
      post.audience.unitIds.length > 0 &&
      t.forFlats({ count: post.audience.unitIds.length }),
    post.audience.roles.includes("staff") && t.caretakersToo,
    readCount && t.readBy({ people: readCount }),
  ];
  return (
    <Page
      title={post.title ?? t.post}
      titleLanguage={post.language}
      back={building ? "/app/posts" : "/app/"}
    >
      {building && isJustWritten && <ReportOffer buildingId={building.id} post={post} />}
      <Card>
        <MarkAsRead type="post" ids={[id]} />
        <div class="d-flex align-items-center gap-2 small text-body-secondary mb-2">
          {authorName && <Avatar name={authorName} userId={post.authorId} />}
          <div class="d-flex flex-wrap align-items-center column-gap-2">
            {metadata.filter(Boolean).join(" · ")} <PostTags post={post} />
            {post.expired && <Badge>{t.expired}</Badge>}
          </div>
        </div>
        <ContentBody
          content={post}
          sender={authorName}
          files={getFiles(post)}
          size="post-photo"
          mayDeleteFiles={post.authorId === me.id || manages(me, post.buildingId)}
        />
        {building && post.body !== null && status !== "removed" && (
          <Actions post={post} />
        )}
      </Card>
      {building && status === "visible" && <Comments post={post} />}
    </Page>
  );
}

function Actions({ post }: { post: Post }): VNode {
  const { me } = usePerson();
  const { route } = useLocation();
  const { id, pinned, status } = post;
  const path = { id };
  const [isOwn, isManager] = [post.authorId === me.id, manages(me, post.buildingId)];
  const togglePin = (): Promise<unknown> =>
    pinned
      ? api.delete("/posts/{id}/pin", { path })
      : api.put("/posts/{id}/pin", { path, body: {} });
  return (
    <div class="d-flex flex-wrap gap-2 mt-2">
      {isOwn && <EditButton post={post} />}
      {isManager && post.review?.status === "rejected" && (
        <AllowButton caseId={post.review.caseId} />
      )}
      {isManager && status === "visible" && !post.expired && (
        <ActionButton class={SUBTLE_BUTTON_CLASS} onClick={togglePin} explain={explain}>
          {pinned ? t.unpin : t.pin}
        </ActionButton>
      )}
      {isManager && post.kind !== "post" && post.audience.type !== "role" && (
        <>
          <a
            class={`btn btn-secondary ${SUBTLE_BUTTON_CLASS}`}
            href={`/app/posts/${id}/reach`}
          >
            {t.reach}
          </a>
          <a
            class={`btn btn-secondary ${SUBTLE_BUTTON_CLASS}`}
            href={`/app/posts/${id}/notice`}
          >
            {t.printNotice}
          </a>
        </>
      )}
      {(isOwn || isManager) && (
        <RemoveButton kind="posts" id={id} onDone={() => route("/app/posts", true)} />
      )}
      {!isOwn && !isManager && <ReportButton kind="posts" id={id} />}
    </div>
  );
}

function EditButton({ post }: { post: Post }): VNode {
  const draft = `post/${post.id}/edit`;
  const photos = usePhotos(draft);
  async function save(values: FormValues): Promise<void> {
    await patchChanges("/posts/{id}", {
      stored: post,
      path: { id: post.id },
      body: { ...readPostText(values), fileIds: await uploadPhotos(photos, values) },
    });
    photos.remove(photos.files);
  }
  return (
    <DialogButton
      title={common.edit}
      submit={common.save}
      isEditing
      class={SUBTLE_BUTTON_CLASS}
      draft={draft}
      explain={explain}
      onSubmit={save}
    >
      <PostFields post={post} />
      <PhotoPicker photos={photos} />
      <PhotoDescriptions photos={photos} />
    </DialogButton>
  );
}
