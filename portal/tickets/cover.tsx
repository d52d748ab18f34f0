import {
  ArrowUpDown,
  BrickWall,
  Droplets,
  Heater,
  KeyRound,
  type LucideIcon,
  Sparkles,
  Volume2,
  WashingMachine,
  Wrench,
  Zap,
} from "lucide-preact";
import type { VNode } from "preact";
import type { Ticket } from "../api/api.ts";
import { Cover } from "../photos/cover.tsx";

const ICONS: Readonly<Record<Ticket["category"], LucideIcon>> = {
  plumbing: Droplets,
  electrical: Zap,
  heating: Heater,
  appliance: WashingMachine,
  structural: BrickWall,
  elevator: ArrowUpDown,
  cleaning: Sparkles,
  security: KeyRound,
  noise: Volume2,
  other: Wrench,
};

/** Shows the ticket's first photo, or an icon for its category if it has no photo. */
export function TicketCover(props: {
  ticket: Partial<Pick<Ticket, "category" | "coverUrl">>;
  class?: string;
}): VNode {
  const Icon = ICONS[props.ticket.category ?? "other"];
  return (
    <Cover url={props.ticket.coverUrl} class={props.class ?? ""}>
      <Icon />
    </Cover>
  );
}
