/** What only the demo of `npm start` shows, and only to a browser on its machine. */
import { useQuery } from "@tanstack/preact-query";
import { Route } from "lucide-preact";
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

/** Leads to the console. @param ticketId default: the newest ticket */
export function EventLink({ ticketId }: { ticketId?: string }): VNode | null {
  if (!useDemoLogins().some(({ role }) => role === "observer")) return null;
  const place = withQuery("/newest/ticket.created", { aggregateId: ticketId });
  return (
    <p class="d-flex gap-2 mt-3 mb-0 d-print-none">
      <Route class="mt-1" aria-hidden="true" />
      <a href={`/console?demo#${place}`} target="_blank" rel="noreferrer">
        {ticketId ? t.followThis : t.follow}
      </a>
    </p>
  );
}
