import type { VNode } from "preact";
import type { Ticket } from "../api/api.ts";
import { useApi } from "../api/hooks.ts";
import { Card } from "../ui/page.tsx";
import { TicketRows } from "./rows.tsx";
import { terms } from "./terms.tsx";
import { t } from "./words.ts";

/** For staff: the way from a main ticket to its duplicates, which the desk hides, and back. */
export function Duplicates({
  ticket: { id, mergedInto },
}: {
  ticket: Ticket;
}): VNode | null {
  const items = useApi("/tickets/{id}/duplicates", { path: { id } }).data?.items ?? [];
  if (!mergedInto && items.length === 0) return null;
  return (
    <Card title={mergedInto ? t.mainTicket : t.duplicates}>
      {mergedInto ? (
        <p>
          <a href={`/app/tickets/${mergedInto.id}`}>
            {terms.numbered({ number: mergedInto.number })}
          </a>
        </p>
      ) : (
        <TicketRows of={items} />
      )}
      <p class="form-text mb-0">{t.separateHelp}</p>
    </Card>
  );
}
