/** One request fills a resident's view, because the frame around it needs five. */

import { useQuery } from "@tanstack/preact-query";
import { Bell, Megaphone, MessageSquareText, Wrench } from "lucide-preact";
import type { VNode } from "preact";
import type { Start } from "../api/api.ts";
import { useApi } from "../api/hooks.ts";
import { EventLink } from "../demo/demo.tsx";
import { ago } from "../language/format.ts";
import { Cover } from "../photos/cover.tsx";
import { Marks } from "../posts/marks.tsx";
import { Status, span, useTimeZone } from "../rooms/parts.tsx";
import { SetupPrompt } from "../setup/prompt.tsx";
import { usePerson } from "../shell/person.ts";
import { TicketRows } from "../tickets/rows.tsx";
import { terms } from "../tickets/terms.tsx";
import { Empty, Loaded } from "../ui/loaded.tsx";
import { Page, Row, Rows } from "../ui/page.tsx";
import { Awaiting } from "./awaiting.tsx";
import { FirstSteps, Homes } from "./homes.tsx";
import { Section } from "./section.tsx";
import { t } from "./words.ts";
import { Work } from "./work.tsx";

export default function StartView(): VNode {
  const { me, isResident, isStaff } = usePerson();
  const start = useApi("/start");
  // Residents need not load it with their first view.
  const { data: Dangers } = useQuery({
    queryKey: ["dangers.tsx"],
    queryFn: async () => (await import("./dangers.tsx")).Dangers,
    enabled: Boolean(start.data?.dangers?.length),
  });
  return (
    <Page
      title={t.hello({ name: me.displayName })}
      wide={isStaff}
      actions={<Unread count={start.data?.unread?.notifications ?? 0} />}
    >
      {Dangers && start.data?.dangers?.[0] && <Dangers of={start.data.dangers} />}
      <SetupPrompt />
      {isResident && (
        <a class="btn btn-primary btn-lg w-100 py-3" href="/app/tickets/new">
          <Wrench aria-hidden="true" /> {terms.report}
        </a>
      )}
      <Loaded from={start}>{(found) => <Summary of={found} />}</Loaded>
    </Page>
  );
}

const Unread = ({ count }: { count: number }): VNode => (
  <a class="btn btn-secondary d-lg-none px-2" href="/app/notifications">
    <Bell aria-hidden="true" />
    <span class="visually-hidden">{t.notifications}</span>
    {count > 0 && (
      <span class="badge rounded-pill text-bg-danger">
        {count}
        <span class="visually-hidden"> {t.unread}</span>
      </span>
    )}
  </a>
);

function Summary({ of }: { of: Start }): VNode {
  const { building, isProvider, isResident, isStaff } = usePerson();
  return (
    <>
      {of.incomplete && (
        <p class="alert alert-warning mt-3" role="status">
          {t.incomplete}
        </p>
      )}
      <Homes of={of} />
      <div class={isStaff ? "two-columns" : ""}>
        <div>
          <Work of={of} />
          <Awaiting of={of.awaiting} />
          {of.nextBooking && <NextBooking of={of.nextBooking} />}
          {isStaff && <EventLink />}
        </div>
        <div>
          {of.tickets.length > 0 && (
            <Section title={terms.own}>
              <TicketRows of={of.tickets} />
            </Section>
          )}
          {(isResident || isStaff || of.posts.length > 0) && <News of={of.posts} />}
        </div>
      </div>
      {!building && !isProvider && <FirstSteps />}
    </>
  );
}

const NextBooking = ({ of }: { of: NonNullable<Start["nextBooking"]> }): VNode => (
  <Section title={t.nextBooking}>
    <Rows>
      <Row
        title={of.resourceName}
        href={`/app/bookings/${of.id}`}
        aside={of.status !== "confirmed" && <Status of={of} />}
      >
        {span(of, useTimeZone(of.buildingId))}
      </Row>
    </Rows>
  </Section>
);

const News = ({ of }: { of: Start["posts"] }): VNode => (
  <Section title={t.news}>
    {of.length === 0 ? (
      <Empty>{t.noNews}</Empty>
    ) : (
      <Rows>
        {of.map((post) => (
          <Row
            key={post.id}
            title={post.title}
            href={`/app/posts/${post.id}`}
            picture={
              <Cover url={post.coverUrl}>
                {post.kind === "post" ? <MessageSquareText /> : <Megaphone />}
              </Cover>
            }
          >
            <span class="d-flex flex-wrap align-items-center column-gap-2">
              <Marks of={post} /> {post.authorName} · {ago(post.publishedAt)}
            </span>
          </Row>
        ))}
      </Rows>
    )}
  </Section>
);
