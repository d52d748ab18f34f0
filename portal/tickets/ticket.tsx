/** One ticket, for its reporter, the building's staff and the provider who works on it. */

import { BellRing } from "lucide-preact";
import type { VNode } from "preact";
import { useState } from "preact/hooks";
import type { Ticket } from "../api/api.ts";
import { useApi } from "../api/hooks.ts";
import { Advice } from "../danger/advice.tsx";
import { EventLink } from "../demo/demo.tsx";
import { PrintButton, useIsPrinting } from "../print/print.tsx";
import { usePerson, worksIn } from "../shell/person.ts";
import { Loaded } from "../ui/loaded.tsx";
import { Card, Facts, Page } from "../ui/page.tsx";
import { Composer } from "./composer.tsx";
import { Duplicates } from "./duplicates.tsx";
import { NextSteps, OtherSteps } from "./handling.tsx";
import { PlaceLink, ReporterLink } from "./links.tsx";
import { CorrectPlace } from "./place-field.tsx";
import { Progress } from "./progress.tsx";
import { ReporterSteps } from "./reporter-steps.tsx";
import { Sorting } from "./sorting.tsx";
import { categories, hasEnded, terms } from "./terms.tsx";
import { Timeline } from "./timeline.tsx";
import { t } from "./words.ts";

export default function TicketView({ id }: { id: string }): VNode {
  const ticket = useApi("/tickets/{id}", { path: { id } });
  return <Loaded from={ticket}>{(found) => <Whole ticket={found} />}</Loaded>;
}

function Whole({ ticket }: { ticket: Ticket }): VNode {
  const { me, buildings } = usePerson();
  const zone = buildings.find(({ id }) => id === ticket.buildingId)?.timeZone;
  const isStaff = worksIn(me, ticket.buildingId);
  const isReporter = ticket.reporterId === me.id && !ticket.caller;
  const above =
    isReporter || !ticket.jobId ? "/app/tickets" : `/app/jobs/${ticket.jobId}`;
  const shared = { ticket, zone, isStaff };
  return (
    <Page
      title={ticket.title}
      subtitle={<Subtitle ticket={ticket} isStaff={isStaff} />}
      back={isStaff ? "/app/desk" : above}
      wide={isStaff}
    >
      <div class={`ticket ${isStaff ? "ticket-desk" : ""}`}>
        <div class="ticket-side">
          {!isStaff && <DangerAdvice ticket={ticket} />}
          <Card>
            <Progress {...shared} />
            {isStaff && !hasEnded(ticket) && (
              <div class="steps mt-3 d-print-none">
                <NextSteps key={ticket.status} ticket={ticket} zone={zone} />
              </div>
            )}
            {isReporter && <ReporterSteps ticket={ticket} isStaff={isStaff} />}
          </Card>
          {isStaff && <Advice of={ticket.danger} />}
          {(isStaff || !isReporter) && <Details ticket={ticket} isStaff={isStaff} />}
          <Duplicates ticket={ticket} isStaff={isStaff} />
        </div>
        <div class="conversation">
          <Timeline {...shared} />
          {hasEnded(ticket) ? (
            <p class="timeline-event">{t.hasEnded}</p>
          ) : (
            <Composer ticket={ticket} isStaff={isStaff} />
          )}
        </div>
      </div>
      <EventLink ticketId={ticket.id} />
    </Page>
  );
}

function Subtitle({ ticket, isStaff }: { ticket: Ticket; isStaff: boolean }): VNode {
  const { number, buildingName, category, incident } = ticket;
  return (
    <>
      {terms.numbered({ number })} · <PlaceLink of={ticket} />, {buildingName} ·{" "}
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

const DangerAdvice = ({ ticket }: { ticket: Ticket }): VNode => (
  <Advice of={ticket.danger}>
    {!ticket.danger?.isAlarmWithheld && !ticket.danger?.isReopenedWithoutAlarm && (
      <strong class="d-flex align-items-center gap-2 mt-2">
        <BellRing aria-hidden="true" /> {t.alerted}
      </strong>
    )}
  </Advice>
);

/** Who has reported the problem, and the less frequent work of staff. On a phone it is folded, so that the conversation is near the top. */
function Details({ ticket, isStaff }: { ticket: Ticket; isStaff: boolean }): VNode {
  const { caller, reporterContact } = ticket;
  const [isOpenAtFirst] = useState(!isStaff || matchMedia("(min-width: 1200px)").matches);
  const isPrinting = useIsPrinting();
  const phone = caller?.phone ?? reporterContact?.phone;
  const email = !caller && reporterContact?.email;
  const reporter = (
    <>
      <ReporterLink of={ticket} />
      {ticket.reporterLeft && ` (${t.movedOut})`}
    </>
  );
  return (
    <details class="card card-body d-block mb-3" open={isOpenAtFirst || isPrinting}>
      <summary class="fw-semibold d-print-none">
        {isStaff ? t.detailsAndMore : t.details}
      </summary>
      <div class="small mt-2">
        <Facts
          of={[
            [t.reporter, reporter],
            [t.phone, phone && <a href={`tel:${phone}`}>{phone}</a>],
            [t.email, email && <a href={`mailto:${email}`}>{email}</a>],
            [t.recordedBy, ticket.recordedByName ?? (caller && ticket.reporterName)],
            [t.rating, ticket.rating && t.stars({ stars: ticket.rating })],
          ]}
        />
      </div>
      <div class="d-grid gap-3 mt-2 d-print-none">
        {isStaff && !hasEnded(ticket) && <Sorting ticket={ticket} />}
        <div class="steps steps-small">
          {isStaff && !hasEnded(ticket) && (
            <>
              <OtherSteps key={ticket.status} ticket={ticket} />
              <CorrectPlace ticket={ticket} />
            </>
          )}
          <PrintButton />
        </div>
      </div>
    </details>
  );
}
