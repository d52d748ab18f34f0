/** What only the demo of `npm start` shows, and only to a browser on its machine. */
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

/** Empty outside the demo. */
export const useDemoLogins = (): DemoLogin[] =>
  useQuery({
    queryKey: ["demo"],
    queryFn: async (): Promise<DemoLogin[]> => (await fetch("/app/demo.json")).json(),
    staleTime: "static",
  }).data ?? [];

/** Its place is the console. */
export const isOperator = ({ role }: DemoLogin): boolean =>
  role === "observer" || role === "admin";

const ConsoleLink = (props: { icon: LucideIcon; place: string; text: string }): VNode => (
  <p class="d-flex gap-2 mt-3 mb-0 d-print-none">
    <props.icon class="mt-1" aria-hidden="true" />
    <a href={`/console?demo#${props.place}`} target="_blank" rel="noreferrer">
      {props.text}
    </a>
  </p>
);

/** Leads to the console. @param ticketId default: the newest ticket, and an event that fails */
export function EventLink({ ticketId }: { ticketId?: string }): VNode | null {
  const roles = useDemoLogins().map(({ role }) => role);
  if (!roles.includes("observer")) return null;
  const place = withQuery("/newest/ticket.created", { aggregateId: ticketId });
  const canFail = !ticketId && roles.includes("admin") && roles.includes("resident");
  return (
    <>
      <ConsoleLink icon={Route} place={place} text={ticketId ? t.followThis : t.follow} />
      {canFail && <ConsoleLink icon={Repeat} place="/failing-event" text={t.fail} />}
    </>
  );
}
