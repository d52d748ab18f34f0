import type { VNode } from "preact";
import { useEffect } from "preact/hooks";
import { useLocation } from "preact-iso/router";
import { api, type Post } from "../api/api.ts";
import { useApi } from "../api/hooks.ts";
import { patchChanges } from "../api/patch-changes.ts";
import { ReportOffer } from "../danger/offer.tsx";
import { moment } from "../language/format.ts";
import { Avatar } from "../photos/avatar.tsx";
import { manages, usePerson } from "../shell/person.ts";
import { ActionButton } from "../ui/button.tsx";
import { DialogButton } from "../ui/dialog.tsx";
import { Loaded } from "../ui/loaded.tsx";
import { Badge, Card, Page } from "../ui/page.tsx";
import { common } from "../ui/words.ts";
import { Comments } from "./comments.tsx";
import { PostFields, textOf } from "./fields.tsx";
import { useFiles } from "./files.ts";
import { Marks } from "./marks.tsx";
import { QUIET, Remove, Report, Said } from "./said.tsx";
import { explain, t } from "./words.ts";

/** How long the author still sees the advice on a danger, since they may have published before it appeared. */
const ADVICE_MS = 15 * 60_000;

export default function PostView({ id }: { id: string }): VNode {
  const post = useApi("/posts/{id}", { path: { id } });
  return <Loaded from={post}>{(found) => <Whole post={found} />}</Loaded>;
}

function Whole({ post }: { post: Post }): VNode {
  const { id, authorName, publishedAt, editedAt, readCount, status } = post;
  const { me, buildings } = usePerson();
  // Somebody who waits for their flat can read public notices, and nothing more.
  const building = buildings.find((one) => one.id === post.buildingId);
  const filesOf = useFiles([post]);
  const isCounted = building !== undefined && post.authorId !== me.id;
  useEffect(() => {
    // Only the number of readers depends on it.
    if (isCounted) api.post("/posts/{id}/read", { path: { id } }).catch(() => {});
  }, [id, isCounted]);
  const isJustWritten =
    post.authorId === me.id &&
    post.kind === "post" &&
    Date.now() - Date.parse(editedAt ?? publishedAt) < ADVICE_MS;
  const about = [
    authorName,
    moment(publishedAt, building?.timeZone),
    editedAt && t.edited,
    post.audience.type === "unit" &&
      post.audience.unitIds.length > 0 &&
      t.forFlats({ count: post.audience.unitIds.length }),
    readCount && t.readBy({ people: readCount }),
  ];
  return (
    <Page title={post.title ?? t.post} back={building ? "/app/posts" : "/app/"}>
      {building && isJustWritten && <ReportOffer buildingId={building.id} of={post} />}
      <Card>
        <div class="d-flex align-items-center gap-2 small text-body-secondary mb-2">
          {authorName && <Avatar name={authorName} userId={post.authorId} />}
          <div class="d-flex flex-wrap align-items-center column-gap-2">
            {about.filter(Boolean).join(" · ")} <Marks of={post} />
            {post.expired && <Badge>{t.expired}</Badge>}
          </div>
        </div>
        <Said of={post} files={filesOf(post)} size="post-photo" />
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
  const pin = (): Promise<unknown> =>
    pinned
      ? api.delete("/posts/{id}/pin", { path })
      : api.put("/posts/{id}/pin", { path, body: {} });
  return (
    <div class="d-flex flex-wrap gap-2 mt-2">
      {isOwn && (
        <DialogButton
          title={common.edit}
          submit={common.save}
          isEditing
          class={QUIET}
          draft={`post/${id}/edit`}
          explain={explain}
          onSubmit={(values) =>
            patchChanges("/posts/{id}", { stored: post, path, body: textOf(values) })
          }
        >
          <PostFields of={post} />
        </DialogButton>
      )}
      {isManager && status === "visible" && !post.expired && (
        <ActionButton class={QUIET} onClick={pin} explain={explain}>
          {pinned ? t.unpin : t.pin}
        </ActionButton>
      )}
      {isManager && post.kind !== "post" && post.audience.type !== "role" && (
        <>
          <a class={`btn btn-secondary ${QUIET}`} href={`/app/posts/${id}/reach`}>
            {t.reach}
          </a>
          <a class={`btn btn-secondary ${QUIET}`} href={`/app/posts/${id}/notice`}>
            {t.printNotice}
          </a>
        </>
      )}
      {(isOwn || isManager) && (
        <Remove kind="posts" id={id} onDone={() => route("/app/posts", true)} />
      )}
      {!isOwn && !isManager && <Report kind="posts" id={id} />}
    </div>
  );
}
