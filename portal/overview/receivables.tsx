/** Lists the invoices and other debts that make up one of the amounts in the overview. */
import { useQuery } from "@tanstack/preact-query";
import type { VNode } from "preact";
import { useLocation } from "preact-iso/router";
import { api, type Building, type ResponseBody } from "../api/api.ts";
import { type Column, DataTable } from "../data-table/data-table.tsx";
import { formatDay } from "../language/format.ts";
import { toWallClock } from "../marketplace/wall-clock.ts";
import { formatPeriodName } from "../money/calendar.ts";
import { useScope } from "../shell/scope.tsx";
import { ScopeSwitch } from "../shell/scope-switch.tsx";
import { WhenLoaded } from "../ui/loaded.tsx";
import { Page } from "../ui/page.tsx";
import { ages, t } from "./words.ts";

type ReceivableRow = ResponseBody<
  "get",
  "/buildings/{id}/receivables"
>["items"][number] & {
  building: Building;
  dueOn: string;
};

async function loadRows(
  buildings: Building[],
  month: string | undefined,
): Promise<{ rows: ReceivableRow[]; isTruncated: boolean }> {
  const rows: ReceivableRow[] = [];
  let isTruncated = false;
  for (const building of buildings) {
    const { items, isMore } = await api.get("/buildings/{id}/receivables", {
      path: { id: building.id },
      query: { month },
    });
    rows.push(
      ...items.map((item) => ({
        ...item,
        building,
        dueOn: toWallClock(item.dueAt, building.timeZone).slice(0, 10),
      })),
    );
    isTruncated ||= isMore;
  }
  return { rows, isTruncated };
}

export default function Receivables(): VNode {
  const { month, age, currency } = useLocation().query;
  const { shownBuildings, link } = useScope();
  const rowsQuery = useQuery({
    queryKey: ["receivables", shownBuildings, month],
    queryFn: () => loadRows(shownBuildings, month),
  });
  const matchesFilter = (row: ReceivableRow): boolean =>
    (!currency || row.currency === currency) &&
    (!age || (age === "overdue" ? row.age !== "not_due" : row.age === age));
  const title = month
    ? t.invoicesFor({ month: formatPeriodName(month) })
    : [age ? t.overdueAmounts : t.unpaidAmounts, ages[age as ReceivableRow["age"]]]
        .filter(Boolean)
        .join(": ");
  return (
    <Page title={title} back={link("/app/overview")} wide actions={<ScopeSwitch />}>
      <WhenLoaded query={rowsQuery}>
        {({ rows, isTruncated }) => (
          <>
            {isTruncated && <p class="alert alert-warning">{t.cut}</p>}
            <DataTable
              label={title}
              rows={rows.filter(matchesFilter)}
              rowId={({ id }) => id}
              initialSort="due"
              columns={listColumns().filter(
                ({ id }) => id !== "building" || shownBuildings.length > 1,
              )}
            />
          </>
        )}
      </WhenLoaded>
    </Page>
  );
}

function listColumns(): Column<ReceivableRow>[] {
  const currency = (row: ReceivableRow): string => row.currency;
  return [
    {
      id: "payer",
      header: t.payer,
      value: ({ name }) => name,
      cell: ({ name, accountId }) =>
        accountId && name ? <a href={`/app/money/payers/${accountId}`}>{name}</a> : name,
    },
    {
      id: "building",
      header: t.building,
      value: ({ building }) => building.name,
      wideOnly: true,
    },
    {
      id: "number",
      header: t.invoice,
      value: ({ number }) => number ?? t.otherDebt,
      cell: ({ id, number }) =>
        number ? <a href={`/app/invoices/${id}`}>{number}</a> : t.otherDebt,
    },
    {
      id: "due",
      header: t.due,
      value: ({ dueOn }) => dueOn,
      cell: ({ dueOn }) => formatDay(dueOn),
      wideOnly: true,
    },
    {
      id: "charged",
      header: t.charged,
      value: ({ charged }) => charged,
      currency,
      wideOnly: true,
    },
    {
      id: "received",
      header: t.received,
      value: ({ received }) => received,
      currency,
      wideOnly: true,
    },
    { id: "open", header: t.unpaid, value: ({ open }) => open, currency },
  ];
}
