/** One request fills a resident's view, because the frame around it needs five. */

import { useQuery } from "@tanstack/preact-query";
import { CalendarDays, Megaphone, MessageSquareText, Phone, Wrench } from "lucide-preact";
import type { VNode } from "preact";
import type { Start } from "../api/api.ts";
import { useApi } from "../api/hooks.ts";
import { EventLink } from "../demo/demo.tsx";
import { ago, moment } from "../language/format.ts";
import { withTexts } from "../language/texts.ts";
import { Cover } from "../photos/cover.tsx";
import { Marks } from "../posts/marks.tsx";
import { Status, span, useTimeZone } from "../rooms/parts.tsx";
import { SetupPrompt } from "../setup/prompt.tsx";
import { usePerson, worksIn } from "../shell/person.ts";
import { TicketRows } from "../tickets/rows.tsx";
import { terms } from "../tickets/terms.tsx";
import { Empty, Loaded } from "../ui/loaded.tsx";
import { Page, Row, Rows } from "../ui/page.tsx";
import { Awaiting } from "./awaiting.tsx";
import { FirstSteps, Homes } from "./homes.tsx";
import { findPhoneNumber } from "./phone-number.ts";
import { Section } from "./section.tsx";
import { t } from "./words.ts";

/** Residents need not load the lists of staff and providers with their first view. */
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
      {Dangers && start.data?.dangers?.[0] && <Dangers of={start.data.dangers} />}
      <SetupPrompt />
      {isResident && <Shortcuts />}
      <Loaded from={start}>{(found) => <Summary of={found} />}</Loaded>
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

function Incident({ of }: { of: NonNullable<Start["incidents"]>[number] }): VNode {
  const zone = useTimeZone(of.buildingId);
  return (
    <div class="alert alert-warning position-relative py-2 mt-3 mb-0">
      <a
        class="stretched-link fw-semibold text-reset text-decoration-none"
        href={`/app/incidents/${of.id}`}
      >
        {t.incident({ title: of.title })}
      </a>
      <div class="teaser small">{of.text}</div>
      {of.expectedEndAt && (
        <div class="small">{t.expectedEnd({ when: moment(of.expectedEndAt, zone) })}</div>
      )}
    </div>
  );
}

/** A visit stays at the top for four hours after its time, because the staff may be late. */
const awaitsVisit = ({ visitAt }: Start["tickets"][number]): boolean =>
  Date.parse(visitAt ?? "") > Date.now() - 4 * 3_600_000;

function Summary({ of }: { of: Start }): VNode {
  const { building, isManager, isProvider, isResident, isStaff } = usePerson();
  const { hasWork, Work, Assigned } = useWorkLists();
  const own = isResident || !isStaff ? of.tickets : [];
  return (
    <>
      {of.incomplete && (
        <p class="alert alert-warning mt-3" role="status">
          {t.incomplete}
        </p>
      )}
      {of.incidents?.map((incident) => (
        <Incident key={incident.id} of={incident} />
      ))}
      <Homes of={of} />
      <div class={isStaff ? "two-columns" : ""}>
        <div>
          <Tickets title={t.visits} of={own.filter(awaitsVisit)} />
          {isStaff && !isManager && Assigned && <Assigned />}
          {Work && <Work of={of} />}
          {isManager && Assigned && <Assigned />}
          {!hasWork && of.awaiting[0] && (
            <Section title={t.awaiting}>
              <Rows>
                <Awaiting of={of.awaiting} />
              </Rows>
            </Section>
          )}
          {of.nextBooking && <NextBooking of={of.nextBooking} />}
          {isStaff && <EventLink />}
        </div>
        <div>
          <Tickets title={terms.own} of={own.filter((ticket) => !awaitsVisit(ticket))} />
          {(isResident || isStaff || of.posts.length > 0) && <News of={of.posts} />}
        </div>
      </div>
      {!building && !isProvider && <FirstSteps />}
    </>
  );
}

const Tickets = ({ title, of }: { title: string; of: Start["tickets"] }): VNode | null =>
  of.length === 0 ? null : (
    <Section title={title}>
      <TicketRows of={of} />
    </Section>
  );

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
