import type { VNode } from "preact";
import { useLocation } from "preact-iso/router";
import type { Ticket } from "../api/api.ts";
import { useApi, useList } from "../api/hooks.ts";
import { PagedList } from "../ui/loaded.tsx";
import { Page } from "../ui/page.tsx";
import { TicketRows } from "./rows.tsx";
import { terms } from "./terms.tsx";
import { t } from "./words.ts";

/** Lists the user's own tickets, or the history of a removed building, which has no desk. */
export default function TicketList(): VNode {
  const { removed: buildingId } = useLocation().query;
  const tickets = useList("/tickets", {
    query: { ...(buildingId ? { buildingId } : { own: true }), covers: "tiny" },
  });
  const unreadSubjects = useApi("/notifications/unread-subjects").data?.items;
  const markUnread = (ticket: Ticket) => ({
    ...ticket,
    hasUnreadReply: Boolean(unreadSubjects?.find(({ id }) => id === ticket.id)?.hasReply),
  });
  return (
    <Page
      title={buildingId ? t.ofRemoved : terms.own}
      actions={
        !buildingId && (
          <a class="btn btn-primary" href="/app/tickets/new">
            {terms.report}
          </a>
        )
      }
    >
      <PagedList query={tickets} empty={buildingId ? t.noneOfRemoved : t.none}>
        {(items) => <TicketRows tickets={items.map(markUnread)} />}
      </PagedList>
    </Page>
  );
}
