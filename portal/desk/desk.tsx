/**
 * The ticket desk, where the staff see their tickets in a table. The API filters, sorts and paginates, so the view
 * stays fast with any number of tickets.
 */
import { keepPreviousData, useQuery } from "@tanstack/preact-query";
import { EllipsisVertical, Plus } from "lucide-preact";
import type { VNode } from "preact";
import { useEffect, useState } from "preact/hooks";
import { useLocation } from "preact-iso/router";
import { api, type Ticket } from "../api/api.ts";
import { loadAllPages, useAllPages, useApi } from "../api/hooks.ts";
import { DataTable } from "../data-table/data-table.tsx";
import { saveCsv } from "../data-table/save-csv.ts";
import { usePerson, worksIn } from "../shell/person.ts";
import { ScopeSwitch } from "../shell/scope-switch.tsx";
import { Dangers } from "../start/dangers.tsx";
import { EmptyState, WhenLoaded } from "../ui/loaded.tsx";
import { Page } from "../ui/page.tsx";
import { BulkActions, type Rejection, RejectionList } from "./bulk.tsx";
import { listColumns } from "./columns.tsx";
import { buildDeskUrl, Filters, type ListParams, toListParams } from "./filters.tsx";
import { t } from "./words.ts";

const PAGE_SIZE = 25;
const ALL_TICKETS_URL = "/app/desk?status=all";

const isOpenDanger = ({ danger, status }: Ticket): boolean =>
  danger !== null && status !== "deferred";

/**
 * Loads one page of tickets. The first page starts with all matching tickets that report an open danger, regardless of
 * the sort order.
 */
async function loadPage(listParams: ListParams, cursor: string | undefined) {
  const query = { ...listParams, covers: "tiny" } as const;
  const [dangers, page] = await Promise.all([
    cursor ? [] : loadAllPages("/tickets", { query: { ...query, danger: true } }),
    api.get("/tickets", { query: { ...query, danger: false, cursor, limit: PAGE_SIZE } }),
  ]);
  // Remove duplicates: a ticket can appear in both responses if it changed between the two requests.
  const otherTickets = page.items.filter(
    ({ id }) => !dangers.some((danger) => danger.id === id),
  );
  return { ...page, items: [...dangers, ...otherTickets] };
}

export default function Desk(): VNode {
  const { url, query } = useLocation();
  const { building, isStaff } = usePerson();
  const buildingId = isStaff && !query.everywhere ? building?.id : undefined;
  const { sort, cursor, ...filter } = {
    ...toListParams(query, building?.timeZone),
    buildingId,
  };
  const listParams = { ...filter, sort, duplicates: true };
  // Keep showing the old table while a new sort order loads, so that the focus and the selection aren't lost.
  const page = useQuery({
    queryKey: ["/tickets", { query: { ...listParams, cursor } }],
    queryFn: () => loadPage(listParams, cursor),
    placeholderData: keepPreviousData,
  });
  const isPaged = Boolean(cursor || page.data?.nextCursor);
  const totals = useApi("/tickets/totals", { query: filter }, { enabled: isPaged });
  const count = isPaged ? totals.data?.total : page.data?.items.length;
  const [rejections, setRejections] = useState<Rejection[]>([]);
  const columns = listColumns(!buildingId);
  const loadTickets = async (): Promise<Ticket[]> =>
    (await loadAllPages("/tickets", { query: listParams })).toSorted(
      (a, b) => Number(isOpenDanger(b)) - Number(isOpenDanger(a)),
    );
  const exportAll = async (): Promise<void> =>
    saveCsv(t.desk, columns, await loadTickets());
  useEffect(() => setRejections([]), [url]);
  // Open dangers that are not in the table, for example because of a filter, are listed separately. That way, "Select
  // all" and the count don't include them.
  const otherDangers = useAllPages("/tickets", {
    // Sorting by priority is fast here, because the database index for this order starts with the urgent tickets.
    query: { buildingId, danger: true, sort: "-priority" },
  }).data?.filter((danger) => page.data?.items.every(({ id }) => id !== danger.id));
  return (
    <Page title={t.desk} wide actions={<DeskActions />}>
      <Filters />
      {otherDangers?.[0] && <Dangers tickets={otherDangers} />}
      <RejectionList rejections={rejections} />
      <WhenLoaded query={page}>
        {({ items }) =>
          items.length > 0 ? (
            <DataTable
              label={t.desk}
              rows={items}
              rowId={({ id }) => id}
              columns={columns}
              initialSort="-created"
              remote={{
                count: count === undefined ? "" : t.count({ count }),
                sortable: ["created", "due", "priority"],
                exportAll,
                loadAll: loadTickets,
                isPartial: isPaged,
              }}
              actions={(selected, clear) => (
                <BulkActions
                  tickets={selected}
                  onDone={(rejected) => {
                    setRejections(rejected);
                    clear();
                  }}
                />
              )}
            />
          ) : (
            <EmptyState>
              <p>{t.none}</p>
              {url === ALL_TICKETS_URL ? (
                <a href="/app/desk/new">{t.recordFirst}</a>
              ) : (
                <a href={ALL_TICKETS_URL}>{t.showAll}</a>
              )}
            </EmptyState>
          )
        }
      </WhenLoaded>
      <nav class="d-flex gap-2" aria-label={t.pages}>
        {query.cursor && (
          <a class="btn btn-secondary" href={buildDeskUrl(query, {})}>
            {t.first}
          </a>
        )}
        {page.data?.nextCursor && (
          <a
            class="btn btn-secondary ms-auto"
            href={buildDeskUrl(query, { cursor: page.data.nextCursor })}
          >
            {t.next}
          </a>
        )}
      </nav>
    </Page>
  );
}

/** The buttons beside the title. On a phone, the style sheet hides `desk-tool` and the table's tools until the menu is open. */
function DeskActions(): VNode {
  const { isStaff } = usePerson();
  const [isOpen, setOpen] = useState(false);
  return (
    <>
      {isStaff && (
        <a class="desk-record btn btn-primary" href="/app/desk/new">
          <Plus aria-hidden="true" /> <span>{t.record}</span>
        </a>
      )}
      <button
        type="button"
        class={`desk-menu btn btn-secondary p-2 d-md-none ${isOpen ? "active" : ""}`}
        aria-label={t.tools}
        aria-expanded={isOpen}
        onClick={() => setOpen(!isOpen)}
      >
        <EllipsisVertical aria-hidden="true" />
      </button>
      {isStaff && (
        <div class="desk-tool d-flex flex-wrap gap-2">
          <a class="btn btn-secondary" href="/app/incidents">
            {t.incidents}
          </a>
          <ScopeSwitch isIncluded={worksIn} />
        </div>
      )}
    </>
  );
}
