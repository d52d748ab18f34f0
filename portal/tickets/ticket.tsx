/** The view of one ticket, for its reporter, the building's staff and the provider who works on it. */

import { BellRing } from "lucide-preact";
import type { VNode } from "preact";
import type { Ticket } from "../api/api.ts";
import { useApi } from "../api/hooks.ts";
import { Conversation } from "../conversation/conversation.tsx";
import { SafetyAdvice } from "../danger/advice.tsx";
import { EventLink } from "../demo/demo.tsx";
import { MarkAsRead } from "../notifications/mark-as-read.ts";
import { PrintButton } from "../print/print.tsx";
import { usePerson, worksIn } from "../shell/person.ts";
import { WhenLoaded } from "../ui/loaded.tsx";
import { Card, FactList } from "../ui/page.tsx";
import { Composer } from "./composer.tsx";
import { Duplicates } from "./duplicates.tsx";
import { PlaceLink, ReporterLink } from "./links.tsx";
import { CorrectPlace } from "./place-field.tsx";
import { Progress, StatusLine } from "./progress.tsx";
import { RatingButtons, ReporterSteps } from "./reporter-steps.tsx";
import { MainActions, OtherActions } from "./staff-actions.tsx";
import { categories, hasEnded, terms } from "./terms.tsx";
import { TicketSummary, useTimeline } from "./timeline.tsx";
import { TriageFields } from "./triage-fields.tsx";
import { t } from "./words.ts";

export default function TicketView({ id }: { id: string }): VNode {
  const ticket = useApi("/tickets/{id}", { path: { id } });
  return <WhenLoaded query={ticket}>{(data) => <TicketPage ticket={data} />}</WhenLoaded>;
}

function TicketPage({ ticket }: { ticket: Ticket }): VNode {
  const { me, buildings } = usePerson();
  const { status } = ticket;
  const zone = buildings.find(({ id }) => id === ticket.buildingId)?.timeZone;
  const isStaff = worksIn(me, ticket.buildingId);
  // Staff who record a ticket for the building are stored as the reporter, but it is not their problem.
  const isReporter = ticket.reporterId === me.id && !ticket.isForBuilding;
  const parentUrl =
    isReporter || !ticket.jobId ? "/app/tickets" : `/app/jobs/${ticket.jobId}`;
  const sharedProps = { ticket, zone, isStaff };
  // The staff read the comments on duplicates in the main ticket.
  const shownIds = [ticket, ...((isStaff && ticket.duplicates) || [])].map(
    ({ id }) => id,
  );
  // Only a danger's advice can hide the end of the conversation when it opens.
  const unread = useApi(
    "/notifications/unread-subjects",
    {},
    { enabled: Boolean(ticket.danger) },
  ).data?.items;
  const details = (
    <>
      <Card>
        <Progress {...sharedProps} />
        {isStaff && !hasEnded(ticket) && (
          <div class="steps mt-3 d-print-none">
            <MainActions key={status} ticket={ticket} zone={zone} />
          </div>
        )}
        {isReporter && <ReporterSteps ticket={ticket} isStaff={isStaff} />}
      </Card>
      {(isStaff || !isReporter) && <Details ticket={ticket} isStaff={isStaff} />}
      <TicketSummary ticket={ticket} isStaff={isStaff} />
      <Duplicates ticket={ticket} isStaff={isStaff} />
      <EventLink ticketId={ticket.id} />
    </>
  );
  return (
    <Conversation
      title={ticket.title}
      subtitle={<Subtitle ticket={ticket} isStaff={isStaff} />}
      back={isStaff ? "/app/desk" : parentUrl}
      notice={
        ticket.danger &&
        (isStaff ? (
          <SafetyAdvice danger={ticket.danger} />
        ) : (
          <ReporterAdvice ticket={ticket} />
        ))
      }
      details={{ summary: <StatusLine {...sharedProps} />, content: details }}
      label={t.history}
      items={useTimeline(sharedProps)}
      zone={zone}
      wasRead={!unread?.some(({ id }) => shownIds.includes(id))}
      whenRead={<MarkAsRead type="ticket" ids={shownIds} />}
    >
      {hasEnded(ticket) ? (
        <div class="text-center">
          <p class="timeline-event mb-0">{t.hasEnded}</p>
          {isReporter && status === "closed" && <RatingButtons ticket={ticket} />}
        </div>
      ) : (
        <Composer ticket={ticket} isStaff={isStaff} />
      )}
    </Conversation>
  );
}

function Subtitle({ ticket, isStaff }: { ticket: Ticket; isStaff: boolean }): VNode {
  const { number, buildingName, category, incident } = ticket;
  return (
    <>
      {terms.numbered({ number })} · <PlaceLink ticket={ticket} />, {buildingName} ·{" "}
      {categories[category]}
      {incident && (
        <div>
          {t.incident}:{" "}
          {isStaff ? (
            <a href={`/app/incidents/${incident.id}`}>{incident.title}</a>
          ) : (
            incident.title
          )}
        </div>
      )}
    </>
  );
}

const ReporterAdvice = ({ ticket }: { ticket: Ticket }): VNode => (
  <SafetyAdvice danger={ticket.danger}>
    {!ticket.danger?.isAlarmWithheld && !ticket.danger?.isReopenedWithoutAlarm && (
      <strong class="d-flex align-items-center gap-2 mt-2">
        <BellRing aria-hidden="true" /> {t.alerted}
      </strong>
    )}
  </SafetyAdvice>
);

/** A card with the reporter's contact details and the staff's less frequent actions. */
function Details({ ticket, isStaff }: { ticket: Ticket; isStaff: boolean }): VNode {
  const { caller, reporterContact } = ticket;
  const phone = caller?.phone ?? reporterContact?.phone;
  const email = !caller && reporterContact?.email;
  const reporter = (
    <>
      <ReporterLink ticket={ticket} />
      {ticket.reporterLeft && ` (${t.movedOut})`}
    </>
  );
  return (
    <Card>
      <div class="small">
        <FactList
          facts={[
            [t.reporter, reporter],
            [t.phone, phone && <a href={`tel:${phone}`}>{phone}</a>],
            [t.email, email && <a href={`mailto:${email}`}>{email}</a>],
            [t.recordedBy, ticket.recordedByName ?? (caller && ticket.reporterName)],
            [t.rating, ticket.rating && t.stars({ stars: ticket.rating })],
          ]}
        />
      </div>
      <div class="d-grid gap-3 mt-2 d-print-none">
        {isStaff && !hasEnded(ticket) && <TriageFields ticket={ticket} />}
        <div class="steps steps-small">
          {isStaff && !hasEnded(ticket) && (
            <>
              <OtherActions key={ticket.status} ticket={ticket} />
              <CorrectPlace ticket={ticket} />
            </>
          )}
          <PrintButton />
        </div>
      </div>
    </Card>
  );
}
