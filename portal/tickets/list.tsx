import type { VNode } from "preact";
import { useList } from "../api/hooks.ts";
import { PagedList } from "../ui/loaded.tsx";
import { Page } from "../ui/page.tsx";
import { TicketRows } from "./rows.tsx";
import { terms } from "./terms.tsx";
import { t } from "./words.ts";

export default function OwnTickets(): VNode {
  const tickets = useList("/tickets", { query: { own: true, covers: "tiny" } });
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
        {(items) => <TicketRows tickets={items} />}
      </PagedList>
    </Page>
  );
}
