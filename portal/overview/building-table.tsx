import type { VNode } from "preact";
import { formatValue } from "../data-table/column.ts";
import { type Column, DataTable } from "../data-table/data-table.tsx";
import { inBuilding } from "../shell/address.ts";
import { usePerson } from "../shell/person.ts";
import { installed } from "../shell/services.ts";
import { common } from "../ui/words.ts";
import {
  type CurrencyTotals,
  type Figures,
  sumByCurrency,
  sumOpen,
  sumOverdue,
} from "./figures.ts";
import { t } from "./words.ts";

const withLink = (address: string, column: Column<Figures>): Column<Figures> => ({
  ...column,
  cell: (row) =>
    column.value(row) ? (
      <a href={inBuilding(row.buildingId, address)}>{formatValue(column, row)}</a>
    ) : (
      "–"
    ),
});

export function BuildingTable({ figures }: { figures: Figures[] }): VNode {
  const { buildings } = usePerson();
  const currencies = sumByCurrency(figures).map(({ currency }) => currency);
  const buildAmountColumns = (
    age: string,
    header: string,
    getAmount: (sums: CurrencyTotals) => number,
  ): Column<Figures>[] =>
    currencies.map((currency) =>
      withLink(`/app/overview/receivables?currency=${currency}&age=${age}`, {
        id: `${age}${currency}`,
        header: currencies.length > 1 ? `${header} (${currency})` : header,
        currency,
        value: ({ money }) =>
          money?.currencies
            .filter((sums) => sums.currency === currency)
            .map(getAmount)[0],
      }),
    );
  const countOptions = {
    numeric: true,
    ...(installed.billing && { wideOnly: true as const }),
  } as const;
  const moneyColumns = [
    ...buildAmountColumns("", t.unpaid, sumOpen).map((column) => ({
      ...column,
      ...countOptions,
    })),
    ...buildAmountColumns("overdue", t.overdue, sumOverdue),
    withLink("/app/overview", {
      id: "uncharged",
      header: t.unchargedPeriods,
      value: ({ money }) => money?.uncharged.length,
      numeric: true,
    }),
    withLink("/app/money/transfers", {
      id: "transfers",
      header: t.transfers,
      value: ({ money }) => money?.openTransfers,
      ...countOptions,
    }),
  ];
  const columns = [
    withLink("/app/overview", {
      id: "name",
      header: t.building,
      value: ({ buildingId }) => buildings.find(({ id }) => id === buildingId)?.name,
    }),
    ...(installed.billing ? moneyColumns : []),
    withLink("/app/desk", {
      id: "tickets",
      header: t.openTickets,
      value: ({ tickets }) => tickets?.open,
      ...countOptions,
    }),
    withLink("/app/desk?overdue=1&sort=due", {
      id: "late",
      header: t.overdueTickets,
      value: ({ tickets }) => tickets?.overdue,
      ...countOptions,
    }),
  ];
  return (
    <DataTable
      label={common.everywhere}
      rows={figures}
      rowId={({ buildingId }) => buildingId}
      columns={columns}
      initialSort="name"
    />
  );
}
