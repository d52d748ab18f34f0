/** The API filters and sorts, and sends one page at a time, so the number of tickets makes no difference. */
import { keepPreviousData, useQuery } from "@tanstack/preact-query";
import type { VNode } from "preact";
import { useEffect, useState } from "preact/hooks";
import { useLocation } from "preact-iso/router";
import { api, type Ticket } from "../api/api.ts";
import { loadAll, useAll, useApi } from "../api/hooks.ts";
import { DataTable } from "../data-table/data-table.tsx";
import { saveCsv } from "../data-table/save-csv.ts";
import { usePerson, worksIn } from "../shell/person.ts";
import { ScopeSwitch } from "../shell/scope-switch.tsx";
import { Dangers } from "../start/dangers.tsx";
import { Empty, Loaded } from "../ui/loaded.tsx";
import { Page } from "../ui/page.tsx";
import { BulkActions, type Refusal, Refusals } from "./bulk.tsx";
import { listColumns } from "./columns.tsx";
import { addressWith, askedBy, Filters, type ListParams } from "./filters.tsx";
import { t } from "./words.ts";

const PAGE = 25;
const ALL = "/app/desk?status=all";

const isOpenDanger = ({ danger, status }: Ticket): boolean =>
  danger !== null && status !== "deferred";

/** The first page begins with all open dangers, whatever the order. */
async function loadPage(asked: ListParams, cursor: string | undefined) {
  const query = { ...asked, covers: "tiny" } as const;
  const [dangers, page] = await Promise.all([
    cursor ? [] : loadAll("/tickets", { query: { ...query, danger: true } }),
    api.get("/tickets", { query: { ...query, danger: false, cursor, limit: PAGE } }),
  ]);
  // A ticket may change between the two requests.
  const others = page.items.filter(({ id }) => !dangers.some((one) => one.id === id));
  return { ...page, items: [...dangers, ...others] };
}

export default function Desk(): VNode {
  const { url, query } = useLocation();
  const { building, isStaff } = usePerson();
  const buildingId = isStaff && !query.everywhere ? building?.id : undefined;
  const { sort, cursor, ...filter } = {
    ...askedBy(query, building?.timeZone),
    buildingId,
  };
  const asked = { ...filter, sort, duplicates: true };
  // The table stays while another order loads, and with it the focus and the selection.
  const page = useQuery({
    queryKey: ["/tickets", { query: { ...asked, cursor } }],
    queryFn: () => loadPage(asked, cursor),
    placeholderData: keepPreviousData,
  });
  const isPaged = Boolean(cursor || page.data?.nextCursor);
  const totals = useApi("/tickets/totals", { query: filter }, { enabled: isPaged });
  const count = isPaged ? totals.data?.total : page.data?.items.length;
  const [refused, setRefused] = useState<Refusal[]>([]);
  const columns = listColumns(!buildingId);
  const loadTickets = async (): Promise<Ticket[]> =>
    (await loadAll("/tickets", { query: asked })).toSorted(
      (a, b) => Number(isOpenDanger(b)) - Number(isOpenDanger(a)),
    );
  const exportAll = async (): Promise<void> =>
    saveCsv(t.desk, columns, await loadTickets());
  useEffect(() => setRefused([]), [url]);
  // Dangers that the filters exclude are listed apart, so that "Select all" and the count never include them.
  const otherDangers = useAll("/tickets", {
    // The index of this order begins with the urgent tickets.
    query: { buildingId, danger: true, sort: "-priority" },
  }).data?.filter((danger) => page.data?.items.every(({ id }) => id !== danger.id));
  return (
    <Page
      title={t.desk}
      wide
      actions={
        isStaff && (
          <>
            <a class="btn btn-secondary" href="/app/incidents">
              {t.incidents}
            </a>
            <a class="btn btn-primary" href="/app/desk/new">
              {t.record}
            </a>
            <ScopeSwitch belongs={worksIn} />
          </>
        )
      }
    >
      <Filters />
      {otherDangers?.[0] && <Dangers of={otherDangers} />}
      <Refusals of={refused} />
      <Loaded from={page}>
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
                  onDone={(left) => {
                    setRefused(left);
                    clear();
                  }}
                />
              )}
            />
          ) : (
            <Empty>
              <p>{t.none}</p>
              {url === ALL ? (
                <a href="/app/desk/new">{t.recordFirst}</a>
              ) : (
                <a href={ALL}>{t.showAll}</a>
              )}
            </Empty>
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
