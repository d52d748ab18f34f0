/** The labels, badges and helpers that all views of tickets share. */
import { MessageCircle } from "lucide-preact";
import type { VNode } from "preact";
import type { Ticket } from "../api/api.ts";
import { labelZone } from "../language/format.ts";
import { dateLocale } from "../language/language.ts";
import { texts } from "../language/texts.ts";
import { Badge, type Tone } from "../ui/page.tsx";

export const statuses = texts("tickets/statuses");
export const priorities = texts("tickets/priorities");
export const categories = texts("tickets/categories");
export const terms = texts("tickets/terms");

const TONES: Partial<Record<Ticket["status"] | Ticket["priority"], Tone>> = {
  open: "warning",
  in_progress: "info",
  resolved: "success",
  high: "warning",
  urgent: "danger",
};

export const StatusBadge = ({ status }: { status: Ticket["status"] }): VNode => (
  <Badge tone={TONES[status]}>{statuses[status]}</Badge>
);

export const PriorityBadge = ({ priority }: { priority: Ticket["priority"] }): VNode => (
  <Badge tone={TONES[priority]}>{priorities[priority]}</Badge>
);

export const hasEnded = ({ status }: Pick<Ticket, "status">): boolean =>
  status === "closed" || status === "cancelled";

export const isRunning = ({ status }: Ticket): boolean =>
  status === "open" || status === "in_progress";

export const isOverdue = (ticket: Ticket): boolean =>
  isRunning(ticket) && Date.parse(ticket.dueAt) < Date.now();

export const hasComingVisit = ({ visitAt }: Pick<Ticket, "visitAt">): boolean =>
  Date.parse(visitAt ?? "") > Date.now();

export const byVisitTime = (
  a: Pick<Ticket, "visitAt">,
  b: Pick<Ticket, "visitAt">,
): number => Date.parse(a.visitAt ?? "") - Date.parse(b.visitAt ?? "");

/** Formats the time of a visit, such as "Tue, 2 Mar, 09:00". */
export const formatVisit = (isoDate: string, timeZone: string | undefined): string =>
  labelZone(
    new Date(isoDate).toLocaleString(dateLocale(), {
      weekday: "short",
      day: "numeric",
      month: "short",
      hour: "numeric",
      minute: "2-digit",
      timeZone,
    }),
    isoDate,
    timeZone,
  );

export const ReplyMark = ({ text = terms.replied }: { text?: string }): VNode => (
  <Badge tone="info">
    <MessageCircle aria-hidden="true" /> {text}
  </Badge>
);

/** Describes a duplicate in one line: its number, its place, and who reported it. */
export const describeDuplicate = (
  ticket: NonNullable<Ticket["duplicates"]>[number],
): string =>
  [
    terms.numbered({ number: ticket.number }),
    ticket.unitName,
    ticket.caller?.name ?? ticket.reporterName,
    ticket.caller?.phone,
  ]
    .filter(Boolean)
    .join(" · ");
