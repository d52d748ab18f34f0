/** One ticket, for its reporter, the building's staff and the provider who works on it. */

import type { VNode } from "preact";
import type { Ticket } from "../api/api.ts";
import { useAll, useApi } from "../api/hooks.ts";
import { Advice, Denial } from "../danger/advice.tsx";
import { EventLink } from "../demo/demo.tsx";
import { deskAddress } from "../desk/address.ts";
import { moment } from "../language/format.ts";
import { Gallery } from "../photos/gallery.tsx";
import { PrintButton } from "../print/print.tsx";
import { usePerson, worksIn } from "../shell/person.ts";
import { Loaded } from "../ui/loaded.tsx";
import { Card, Facts, Page } from "../ui/page.tsx";
import { Comments } from "./comments.tsx";
import { Duplicates } from "./duplicates.tsx";
import { Handling } from "./handling.tsx";
import { History } from "./history.tsx";
import { PlaceLink, ReporterLink } from "./links.tsx";
import { Progress } from "./progress.tsx";
import { ReporterSteps } from "./reporter-steps.tsx";
import { categories, terms } from "./terms.tsx";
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
  return (
    <Page
      title={ticket.title}
      back={isStaff ? deskAddress(ticket.buildingId) : above}
      wide={isStaff}
      actions={!isReporter && <PrintButton />}
    >
      <Advice of={ticket.danger} />
      <div class={isStaff ? "ticket-desk" : ""}>
        <div>
          <Card>
            <Progress ticket={ticket} zone={zone} isStaff={isStaff} />
            {isReporter && <ReporterSteps ticket={ticket} isStaff={isStaff} />}
          </Card>
          <Details ticket={ticket} zone={zone} isReporter={isReporter} />
          <Duplicates ticket={ticket} isStaff={isStaff} />
        </div>
        {isStaff && (
          <div class="ticket-side d-print-none">
            <Handling ticket={ticket} />
            <History ticket={ticket} zone={zone} />
          </div>
        )}
        <Comments ticket={ticket} isStaff={isStaff} />
      </div>
      <EventLink ticketId={ticket.id} />
    </Page>
  );
}

function Details({
  ticket,
  zone,
  isReporter,
}: {
  ticket: Ticket;
  zone: string | undefined;
  isReporter: boolean;
}): VNode {
  const { caller, incident, reporterContact } = ticket;
  const isStaff = worksIn(usePerson().me, ticket.buildingId);
  const photos = useAll("/tickets/{id}/attachments", { path: { id: ticket.id } });
  const phone = caller?.phone ?? reporterContact?.phone;
  const email = !caller && reporterContact?.email;
  const reporter = (
    <>
      <ReporterLink of={ticket} />
      {ticket.reporterLeft && ` (${t.movedOut})`}
    </>
  );
  const place = (
    <>
      <PlaceLink of={ticket} />, {ticket.buildingName}
    </>
  );
  return (
    <Card title={terms.numbered({ number: ticket.number })}>
      {ticket.description !== ticket.title && <p class="prose">{ticket.description}</p>}
      {!ticket.danger && <Denial of={ticket} />}
      <Loaded from={photos}>{(all) => <Gallery of={all.toReversed()} />}</Loaded>
      <Facts
        of={[
          [t.place, place],
          [t.category, categories[ticket.category]],
          [
            t.incident,
            incident && isStaff ? (
              <a href={`/app/incidents/${incident.id}`}>{incident.title}</a>
            ) : (
              incident?.title
            ),
          ],
          [t.reported, moment(ticket.createdAt, zone)],
          [t.reporter, !isReporter && reporter],
          [t.phone, phone && <a href={`tel:${phone}`}>{phone}</a>],
          [t.email, email && <a href={`mailto:${email}`}>{email}</a>],
          [t.recordedBy, ticket.recordedByName ?? (caller && ticket.reporterName)],
          [t.rating, ticket.rating && t.stars({ stars: ticket.rating })],
        ]}
      />
    </Card>
  );
}
