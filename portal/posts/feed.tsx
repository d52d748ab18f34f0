import type { VNode } from "preact";
import { useLocation } from "preact-iso/router";
import type { FeedItem } from "../api/api.ts";
import { useList } from "../api/hooks.ts";
import { ago } from "../language/format.ts";
import { Gallery, type Shown } from "../photos/gallery.tsx";
import { useBuilding, usePerson } from "../shell/person.ts";
import { Listed } from "../ui/loaded.tsx";
import { Page, Tabs } from "../ui/page.tsx";
import { common } from "../ui/words.ts";
import { useFiles } from "./files.ts";
import { Marks } from "./marks.tsx";
import { t } from "./words.ts";

export default function Feed(): VNode {
  const { isStaff } = usePerson();
  const kind = useLocation().query.kind === "announcement" ? "announcement" : undefined;
  const feed = useList("/posts", { query: { buildingId: useBuilding().id, kind } });
  const posts = feed.data?.filter(
    ({ title, status }) => title !== null && status !== "removed",
  );
  const filesOf = useFiles(posts);
  return (
    <Page
      title={t.posts}
      actions={
        <>
          {isStaff && (
            <a class="btn btn-primary" href="/app/posts/announce">
              {t.announce}
            </a>
          )}
          <a class={`btn btn-${isStaff ? "secondary" : "primary"}`} href="/app/posts/new">
            {t.write}
          </a>
        </>
      }
    >
      <Tabs
        label={t.posts}
        of={[
          ["/app/posts", common.all],
          ["/app/posts?kind=announcement", t.announcements],
        ]}
      />
      <Listed from={{ ...feed, data: posts }} empty={t.none}>
        {(items) =>
          items.map((post) => <Teaser key={post.id} of={post} files={filesOf(post)} />)
        }
      </Listed>
    </Page>
  );
}

const Teaser = ({ of, files }: { of: FeedItem; files: Shown[] }): VNode => (
  <article
    class={`card card-body d-block mb-3 ${of.kind === "emergency" ? "border-danger" : ""}`}
  >
    <div class="d-flex flex-wrap align-items-center gap-2 small text-body-secondary mb-1">
      {of.authorName} · {ago(of.publishedAt)} <Marks of={of} />
    </div>
    <h2 class="h5">
      <a
        class="stretched-link text-reset text-decoration-none"
        href={`/app/posts/${of.id}`}
      >
        {of.title}
      </a>
    </h2>
    {of.status === "hidden" && (
      <div class="fst-italic text-body-secondary">{t.hidden}</div>
    )}
    <div class="prose teaser">{of.body}</div>
    <Gallery of={files} />
    {of.commentCount > 0 && (
      <div class="small text-body-secondary mt-2">
        {t.commentCount({ all: of.commentCount })}
      </div>
    )}
  </article>
);
