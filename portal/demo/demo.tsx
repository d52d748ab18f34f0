/** Parts of the portal that appear only in the demo (`npm start`), and only in a browser on the same machine. */
import { useQuery } from "@tanstack/preact-query";
import { type LucideIcon, Repeat, Route } from "lucide-preact";
import type { VNode } from "preact";
import { texts } from "../language/texts.ts";
import { withQuery } from "../shell/address.ts";

const t = texts("ui/demo");

interface DemoLogin {
  role: string;
  email: string;
  password: string;
}

/** Returns the demo's user accounts. The list is empty outside the demo. */
export const useDemoLogins = (): DemoLogin[] =>
  useQuery({
    queryKey: ["demo"],
    queryFn: async (): Promise<DemoLogin[]> => (await fetch("/app/demo.json")).json(),
    staleTime: "static",
  }).data ?? [];

/** Returns whether the demo account is meant for the operators' console rather than for the portal. */
export const isOperator = ({ role }: DemoLogin): boolean =>
  role === "observer" || role === "admin";

const ConsoleLink = (props: {
  icon: LucideIcon;
  consolePath: string;
  text: string;
}): VNode => (
  <p class="d-flex gap-2 my-3 d-print-none">
    <props.icon class="mt-1" aria-hidden="true" />
    <a href={`/console?demo#${props.consolePath}`} target="_blank" rel="noreferrer">
      {props.text}
    </a>
  </p>
);

/**
 * In the demo, shows a link to the operators' console, where the user can follow a ticket's event.
 * @param ticketId the ticket to follow. Without it, the link leads to the newest ticket, and a second link demonstrates
 * a failing event.
 */
export function EventLink({ ticketId }: { ticketId?: string }): VNode | null {
  const roles = useDemoLogins().map(({ role }) => role);
  if (!roles.includes("observer")) return null;
  const consolePath = withQuery("/newest/ticket.created", { aggregateId: ticketId });
  const canFail = !ticketId && roles.includes("admin") && roles.includes("resident");
  return (
    <>
      <ConsoleLink
        icon={Route}
        consolePath={consolePath}
        text={ticketId ? t.followThis : t.follow}
      />
      {canFail && (
        <ConsoleLink icon={Repeat} consolePath="/failing-event" text={t.fail} />
      )}
    </>
  );
}
