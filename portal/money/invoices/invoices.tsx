/** The page with a building's invoices. It lists the open invoices, those of one month, or the results of a search. */
import type { VNode } from "preact";
import { useLocation } from "preact-iso/router";
import type { Input } from "../../api/api.ts";
import { useAllPages } from "../../api/hooks.ts";
import { UNPAID_STATUSES } from "../../invoices/parts.tsx";
import { getToday, toLocalDay } from "../../language/period.ts";
import { withQuery } from "../../shell/address.ts";
import { useBuilding } from "../../shell/person.ts";
import { ControlledSelect } from "../../ui/choice.tsx";
import { NoHits, PagedList } from "../../ui/loaded.tsx";
import { daysLater, firstOfMonth, formatPeriodName } from "../calendar.ts";
import { MoneyPage } from "../money-page.tsx";
import { InvoiceTable } from "./table.tsx";
import { filterLabels, t } from "./words.ts";

const SELECTABLE_MONTHS = 24;

export default function Invoices(): VNode {
  const { path, query, route } = useLocation();
  const { find: searchText = "" } = query;
  const now = getToday(useBuilding().timeZone);
  const months = Array.from({ length: SELECTABLE_MONTHS }, (_, monthsAgo) =>
    firstOfMonth(now, -monthsAgo).slice(0, 7),
  );
  const month = months.find((value) => value === query.month);
  const status =
    (["overdue", "overpaid", "draft"] as const).find((name) => name === query.status) ??
    "unpaid";

  function search(event: SubmitEvent): void {
    event.preventDefault();
    route(
      withQuery(path, {
        find: String(
          new FormData(event.currentTarget as HTMLFormElement).get("find"),
        ).trim(),
      }),
      true,
    );
  }

  return (
    <MoneyPage wide>
      {() => (
        <>
          <div class="d-flex flex-wrap align-items-end gap-2 mb-3">
            <ControlledSelect
              label={t.show}
              value={searchText ? "" : (month ?? status)}
              choices={[
                ...(searchText ? [["", t.found] as const] : []),
                ...Object.entries(filterLabels),
                ...months.map(
                  (value) =>
                    [value, t.issuedIn({ month: formatPeriodName(value) })] as const,
                ),
              ]}
              onChange={(next) =>
                route(
                  withQuery(
                    path,
                    next in filterLabels ? { status: next } : { month: next },
                  ),
                  true,
                )
              }
            />
            <form class="d-flex gap-2 me-auto" onSubmit={search}>
              <input
                key={searchText === ""}
                class="form-control"
                type="search"
                name="find"
                aria-label={t.numberOrName}
                placeholder={t.numberOrName}
                defaultValue={searchText}
                maxLength={100}
              />
              <button type="submit" class="btn btn-secondary text-nowrap">
                {t.find}
              </button>
            </form>
            <a class="btn btn-primary" href="/app/money/invoices/new">
              {t.write}
            </a>
          </div>
          {searchText ? (
            <SearchResults q={searchText} />
          ) : (
            <FilteredInvoices status={status} month={month} />
          )}
        </>
      )}
    </MoneyPage>
  );
}

const SearchResults = ({ q }: { q: string }): VNode => (
  <PagedList
    query={useAllPages("/invoices", { query: { buildingId: useBuilding().id, q } })}
    empty={<NoHits text={t.none} search={q} />}
  >
    {(items) => <InvoiceTable invoices={items} />}
  </PagedList>
);

function FilteredInvoices({
  status,
  month,
}: {
  status: keyof typeof filterLabels;
  month: string | undefined;
}): VNode {
  const { id: buildingId, timeZone } = useBuilding();
  // The query adds a day on each side, so that it covers the month in every time zone. The extra invoices are filtered
  // out below.
  const filter: Input<"get", "/invoices">["query"] = month
    ? {
        issuedFrom: `${daysLater(`${month}-01`, -1)}T00:00:00Z`,
        issuedTo: `${daysLater(firstOfMonth(month, 1), 1)}T00:00:00Z`,
      }
    : status === "overpaid"
      ? { overpaid: true }
      : { kind: "invoice", status: status === "unpaid" ? UNPAID_STATUSES : [status] };
  const list = useAllPages("/invoices", { query: { buildingId, ...filter } });
  const data = list.data?.filter(
    ({ issuedAt }) => !month || toLocalDay(issuedAt ?? "", timeZone).startsWith(month),
  );
  return (
    <PagedList query={{ ...list, data }} empty={t.none}>
      {(items) => <InvoiceTable invoices={items} />}
    </PagedList>
  );
}
