/** One page at a time, and no totals: so the number of tickets makes no difference. */
import type { VNode } from "preact";
import { useEffect } from "preact/hooks";
import { useLocation } from "preact-iso/router";
import type { Ticket } from "../api/api.ts";
import { useApi } from "../api/hooks.ts";
import { ago } from "../language/format.ts";
import { usePerson } from "../shell/person.ts";
import { categories, isOverdue, Priority, Status, terms } from "../tickets/terms.tsx";
import { t as ticket } from "../tickets/words.ts";
import { Empty, Loaded } from "../ui/loaded.tsx";
import { Badge, Page } from "../ui/page.tsx";
import { rememberDesk } from "./address.ts";
import { addressWith, askedBy, Filters } from "./filters.tsx";
import { t } from "./words.ts";

const PAGE = 25;

export default function Desk(): VNode {
  const { url, query } = useLocation();
  const { building, isStaff } = usePerson();
  const buildingId = isStaff && !query.everywhere ? building?.id : undefined;
  const page = useApi("/tickets", {
    query: { ...askedBy(query), buildingId, limit: PAGE },
  });
  useEffect(() => rememberDesk(url), [url]);
  return (
    <Page
      title={t.desk}
      wide
      actions={
        isStaff && (
          <a class="btn btn-primary" href="/app/desk/new">
            {t.record}
          </a>
        )
      }
    >
      <Filters />
      <Loaded from={page}>
        {({ items }) =>
          items.length > 0 ? (
            <Table of={items} namesBuildings={!buildingId} />
          ) : (
            <Empty>{t.none}</Empty>
          )
        }
      </Loaded>
      <nav class="d-flex gap-2" aria-label={t.pages}>
        {query.cursor && (
          <a class="btn btn-secondary" href={addressWith(query, {})}>
            {t.first}
          </a>
        )}
        {page.data?.nextCursor && (
          <a
            class="btn btn-secondary ms-auto"
            href={addressWith(query, { cursor: page.data.nextCursor })}
          >
            {t.next}
          </a>
        )}
      </nav>
    </Page>
  );
}

const WIDE = "d-none d-md-table-cell";

const Table = ({
  of,
  namesBuildings,
}: {
  of: Ticket[];
  namesBuildings: boolean;
}): VNode => (
  <div class="card overflow-hidden mb-3">
    <table class="desk table table-hover align-middle mb-0">
      <thead>
        <tr>
          <th scope="col">{t.ticket}</th>
          <th scope="col">{ticket.status}</th>
          <th scope="col" class={WIDE}>
            {ticket.priority}
          </th>
          <th scope="col" class={WIDE}>
            {ticket.assignee}
          </th>
          <th scope="col" class={WIDE}>
            {ticket.due}
          </th>
        </tr>
      </thead>
      <tbody>
        {of.map((one) => (
          <tr key={one.id}>
            <td class="text-break">
              <a class="fw-semibold" href={`/app/tickets/${one.id}`}>
                {one.title}
              </a>
              <div class="small text-body-secondary">
                {[
                  terms.numbered({ number: one.number }),
                  namesBuildings && one.buildingName,
                  one.unitName,
                  categories[one.category],
                  ago(one.createdAt),
                ]
                  .filter(Boolean)
                  .join(" · ")}
              </div>
              <div class="d-flex gap-1 d-md-none">
                {one.priority !== "normal" && <Priority of={one.priority} />}
                {isOverdue(one) && <Badge tone="danger">{ticket.overdue}</Badge>}
              </div>
            </td>
            <td>
              <Status of={one.status} />
            </td>
            <td class={WIDE}>
              <Priority of={one.priority} />
            </td>
            <td class={WIDE}>{one.assigneeName ?? one.teamName ?? "–"}</td>
            <td
              class={`${WIDE} ${isOverdue(one) ? "text-danger-emphasis fw-semibold" : ""}`}
            >
              {one.status === "open" || one.status === "in_progress"
                ? ago(one.dueAt)
                : "–"}
            </td>
          </tr>
        ))}
      </tbody>
    </table>
  </div>
);
