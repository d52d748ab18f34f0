/** What tickets are called wherever they are listed. */
import { MessageCircle } from "lucide-preact";
import type { VNode } from "preact";
import type { Ticket } from "../api/api.ts";
import { locale } from "../language/language.ts";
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

export const Status = ({ of }: { of: Ticket["status"] }): VNode => (
  <Badge tone={TONES[of]}>{statuses[of]}</Badge>
);

export const Priority = ({ of }: { of: Ticket["priority"] }): VNode => (
  <Badge tone={TONES[of]}>{priorities[of]}</Badge>
);

export const hasEnded = ({ status }: Ticket): boolean =>
  status === "closed" || status === "cancelled";

export const isRunning = ({ status }: Ticket): boolean =>
  status === "open" || status === "in_progress";

export const isOverdue = (ticket: Ticket): boolean =>
  isRunning(ticket) && Date.parse(ticket.dueAt) < Date.now();

/** "Tue, 2 Mar, 09:00" */
export const formatVisit = (at: string, timeZone: string | undefined): string =>
  new Date(at).toLocaleString(locale(), {
    weekday: "short",
    day: "numeric",
    month: "short",
    hour: "numeric",
    minute: "2-digit",
    timeZone,
  });

export const ReplyMark = (): VNode => (
  <Badge tone="info">
    <MessageCircle aria-hidden="true" /> {terms.replied}
  </Badge>
);

/** Where it was reported, and by whom. */
export const describeDuplicate = (
  one: NonNullable<Ticket["duplicates"]>[number],
): string =>
  [
    terms.numbered({ number: one.number }),
    one.unitName,
    one.caller?.name ?? one.reporterName,
    one.caller?.phone,
  ]
    .filter(Boolean)
    .join(" · ");
