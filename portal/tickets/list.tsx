import type { VNode } from "preact";
import type { Ticket } from "../api/api.ts";
import { useApi, useList } from "../api/hooks.ts";
import { PagedList } from "../ui/loaded.tsx";
import { Page } from "../ui/page.tsx";
import { TicketRows } from "./rows.tsx";
import { terms } from "./terms.tsx";
import { t } from "./words.ts";

export default function OwnTickets(): VNode {
  const tickets = useList("/tickets", { query: { own: true, covers: "tiny" } });
  const unreadSubjects = useApi("/notifications/unread-subjects").data?.items;
  const markUnread = (ticket: Ticket) => ({
    ...ticket,
    hasUnreadReply: Boolean(unreadSubjects?.find(({ id }) => id === ticket.id)?.hasReply),
  });
  return (
    <Page
      title={terms.own}
      actions={
        <a class="btn btn-primary" href="/app/tickets/new">
          {terms.report}
        </a>
      }
    >
      <PagedList query={tickets} empty={t.none}>
        {(items) => <TicketRows tickets={items.map(markUnread)} />}
      </PagedList>
    </Page>
  );
}
