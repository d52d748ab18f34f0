/** Where a ticket stands, and what happens next. */
import { CalendarClock } from "lucide-preact";
import type { VNode } from "preact";
import type { Ticket } from "../api/api.ts";
import { useApi } from "../api/hooks.ts";
import { t as danger } from "../danger/words.ts";
import { day, moment, time } from "../language/format.ts";
import { Badge, Facts } from "../ui/page.tsx";
import { isOverdue, Priority, Status } from "./terms.tsx";
import { t } from "./words.ts";

interface Props {
  ticket: Ticket;
  zone: string | undefined;
  isStaff: boolean;
}

export function Progress({ ticket, zone, isStaff }: Props): VNode {
  const { status, assigneeName, deferUntil, mergedInto } = ticket;
  const isRunning = status === "open" || status === "in_progress";
  const next = assigneeName ? t.takesCare({ name: assigneeName }) : !isStaff && t.waits;
  // Deadlines count service hours, but a danger does not wait for Monday.
  const due = ticket.danger ? danger.atOnce : moment(ticket.dueAt, zone);
  return (
    <div aria-live="polite">
      <div class="d-flex flex-wrap gap-2 fs-5">
        <Status of={status} />
        {isStaff && <Priority of={ticket.priority} />}
        {isStaff && isOverdue(ticket) && <Badge tone="danger">{t.overdue}</Badge>}
      </div>
      {isRunning && next && <p class="mt-2 mb-0">{next}</p>}
      {isRunning && (ticket.jobId || mergedInto) && <Visit id={ticket.id} zone={zone} />}
      {deferUntil && (
        <p class="mt-2 mb-0">{t.deferredUntil({ day: day(deferUntil, zone) })}</p>
      )}
      {mergedInto && <p class="mt-2 mb-0">{t.merged({ number: mergedInto.number })}</p>}
      <Facts
        of={[
          [t.due, isStaff && isRunning && due],
          [
            t.resolution,
            ticket.resolution && <span class="prose">{ticket.resolution}</span>,
          ],
          [t.reason, ticket.reasonText && <span class="prose">{ticket.reasonText}</span>],
        ]}
      />
    </div>
  );
}

function Visit({ id, zone }: { id: string; zone: string | undefined }): VNode | null {
  const visit = useApi("/tickets/{id}/visit", { path: { id } }).data?.visit;
  if (!visit) return null;
  const { name, startsAt, endsAt } = visit;
  const end = day(startsAt, zone) === day(endsAt, zone) ? time : moment;
  return (
    <p class="d-flex gap-2 fw-semibold mt-2 mb-0">
      <CalendarClock aria-hidden="true" />
      {t.comes({
        name: name ?? t.provider,
        when: `${moment(startsAt, zone)} – ${end(endsAt, zone)}`,
      })}
    </p>
  );
}
