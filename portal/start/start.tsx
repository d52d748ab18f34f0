/**
 * The start page. For a resident it normally makes only one request, because a view may make seven API calls, and the
 * app's frame already makes up to six.
 */

import { useQuery } from "@tanstack/preact-query";
import { CalendarDays, Megaphone, MessageSquareText, Phone, Wrench } from "lucide-preact";
import type { VNode } from "preact";
import type { Start } from "../api/api.ts";
import { useApi } from "../api/hooks.ts";
import { EventLink } from "../demo/demo.tsx";
import { formatDateTime, formatTimeAgo } from "../language/format.ts";
import { withTexts } from "../language/texts.ts";
import { Cover } from "../photos/cover.tsx";
import { PostTags } from "../posts/marks.tsx";
import { BookingStatus, formatTimeRange, useTimeZone } from "../rooms/parts.tsx";
import { SetupPrompt } from "../setup/prompt.tsx";
import { usePerson, worksIn } from "../shell/person.ts";
import { TicketRows } from "../tickets/rows.tsx";
import { byVisitTime, terms } from "../tickets/terms.tsx";
import { EmptyState, Loading, WhenLoaded } from "../ui/loaded.tsx";
import { Page, Row, Rows } from "../ui/page.tsx";
import { AwaitingRows } from "./awaiting.tsx";
import { FirstSteps, Homes } from "./homes.tsx";
import { findPhoneNumber } from "./phone-number.ts";
import { Section } from "./section.tsx";
import { t } from "./words.ts";

/**
 * Imports the components for staff and providers on demand, so that residents don't download them with their first
 * view.
 */
function useWorkLists() {
  const { me, buildings, isProvider } = usePerson();
  const hasWork = isProvider || buildings.some(({ id }) => worksIn(me, id));
  const { data } = useQuery({
    queryKey: ["work.tsx"],
    queryFn: async () => ({ ...(await import("./work.tsx").then(withTexts)) }),
    enabled: hasWork,
  });
  return { hasWork, ...data };
}

export default function StartView(): VNode {
  const { me, isResident, isStaff } = usePerson();
  const start = useApi("/start");
  const { Dangers } = useWorkLists();
  return (
    <Page title={t.hello({ name: me.displayName })} wide={isStaff}>
      {Dangers && start.data?.dangers?.[0] && <Dangers tickets={start.data.dangers} />}
      <SetupPrompt />
      {isResident && <Shortcuts />}
      <WhenLoaded query={start}>{(data) => <Summary start={data} />}</WhenLoaded>
    </Page>
  );
}

function Shortcuts(): VNode {
  const phone = findPhoneNumber(usePerson().building?.contact ?? "");
  return (
    <div class="steps">
      <a class="btn btn-primary btn-lg w-100 py-3" href="/app/tickets/new">
        <Wrench aria-hidden="true" /> {terms.report}
      </a>
      <a class="btn btn-secondary" href="/app/rooms">
        <CalendarDays aria-hidden="true" /> {t.book}
      </a>
      <a
        class="btn btn-secondary"
        href={phone ? `tel:${phone}` : "/app/conversations/new"}
      >
        {phone ? <Phone aria-hidden="true" /> : <MessageSquareText aria-hidden="true" />}
        {phone ? t.call : t.write}
      </a>
    </div>
  );
}

function IncidentBanner({
  incident,
}: {
  incident: NonNullable<Start["incidents"]>[number];
}): VNode {
  const zone = useTimeZone(incident.buildingId);
  return (
    <div class="alert alert-warning position-relative py-2 mt-3 mb-0">
      <a
        class="stretched-link fw-semibold text-reset text-decoration-none"
        href={`/app/incidents/${incident.id}`}
      >
        {t.incident({ title: incident.title })}
      </a>
      <div class="teaser small">{incident.text}</div>
      {incident.expectedEndAt && (
        <div class="small">
          {t.expectedEnd({ when: formatDateTime(incident.expectedEndAt, zone) })}
        </div>
      )}
    </div>
  );
}

/**
 * Returns whether the ticket has a staff visit coming up. A visit counts until four hours after its scheduled time,
 * because the staff may be late.
 */
const hasUpcomingVisit = ({ visitAt }: Start["tickets"][number]): boolean =>
  Date.parse(visitAt ?? "") > Date.now() - 4 * 3_600_000;

function Summary({ start }: { start: Start }): VNode {
  const { building, isManager, isProvider, isResident, isStaff } = usePerson();
  const { hasWork, Work, Assigned } = useWorkLists();
  const ownTickets = isResident || !isStaff ? start.tickets : [];
  return (
    <>
      {start.incomplete && (
        <p class="alert alert-warning mt-3" role="status">
          {t.incomplete}
        </p>
      )}
      {start.incidents?.map((incident) => (
        <IncidentBanner key={incident.id} incident={incident} />
      ))}
      <Homes start={start} />
      <div class={isStaff ? "two-columns" : ""}>
        <div>
          <Tickets
            title={t.visits}
            tickets={ownTickets.filter(hasUpcomingVisit).sort(byVisitTime)}
          />
          {isStaff &&
            !isManager &&
            (Assigned ? <Assigned hasDangers={start.dangers.length > 0} /> : <Loading />)}
          {Work && <Work start={start} />}
          {isManager && Assigned && <Assigned hasDangers={start.dangers.length > 0} />}
          {!hasWork && start.awaiting[0] && (
            <Section title={t.awaiting}>
              <Rows>
                <AwaitingRows items={start.awaiting} />
              </Rows>
            </Section>
          )}
          {start.nextBooking && <NextBooking booking={start.nextBooking} />}
          {isStaff && <EventLink />}
        </div>
        <div>
          <Tickets
            title={terms.own}
            tickets={ownTickets.filter((ticket) => !hasUpcomingVisit(ticket))}
          />
          {(isResident || isStaff || start.posts.length > 0) && (
            <News posts={start.posts} />
          )}
        </div>
      </div>
      {!building &&
        !isProvider &&
        !start.claims.some(({ status }) => status === "upcoming") && <FirstSteps />}
    </>
  );
}

const Tickets = ({
  title,
  tickets,
}: {
  title: string;
  tickets: Start["tickets"];
}): VNode | null =>
  tickets.length === 0 ? null : (
    <Section title={title}>
      <TicketRows tickets={tickets} />
    </Section>
  );

const NextBooking = ({
  booking,
}: {
  booking: NonNullable<Start["nextBooking"]>;
}): VNode => (
  <Section title={t.nextBooking}>
    <Rows>
      <Row
        title={booking.resourceName}
        href={`/app/bookings/${booking.id}`}
        aside={booking.status !== "confirmed" && <BookingStatus booking={booking} />}
      >
        {formatTimeRange(booking, useTimeZone(booking.buildingId))}
      </Row>
    </Rows>
  </Section>
);

const News = ({ posts }: { posts: Start["posts"] }): VNode => (
  <Section title={t.news}>
    {posts.length === 0 ? (
      <EmptyState>{t.noNews}</EmptyState>
    ) : (
      <Rows>
        {posts.map((post) => (
          <Row
            key={post.id}
            title={<span lang={post.language}>{post.title}</span>}
            href={`/app/posts/${post.id}`}
            picture={
              <Cover url={post.coverUrl}>
                {post.kind === "post" ? <MessageSquareText /> : <Megaphone />}
              </Cover>
            }
          >
            <span class="d-flex flex-wrap align-items-center column-gap-2">
              <PostTags post={post} /> {post.authorName} ·{" "}
              {formatTimeAgo(post.publishedAt)}
            </span>
          </Row>
        ))}
      </Rows>
    )}
  </Section>
);
