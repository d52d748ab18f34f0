import type { VNode } from "preact";
import { formatValue } from "../data-table/column.ts";
import { type Column, DataTable } from "../data-table/data-table.tsx";
import { inBuilding } from "../shell/address.ts";
import { usePerson } from "../shell/person.ts";
import { installed } from "../shell/services.ts";
import { common } from "../ui/words.ts";
import {
  type Figures,
  type Sums,
  sumByCurrency,
  sumOpen,
  sumOverdue,
} from "./figures.ts";
import { t } from "./words.ts";

const linked = (address: string, column: Column<Figures>): Column<Figures> => ({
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
  const amounts = (
    age: string,
    header: string,
    add: (sums: Sums) => number,
  ): Column<Figures>[] =>
    currencies.map((currency) =>
      linked(`/app/overview/receivables?currency=${currency}&age=${age}`, {
        id: `${age}${currency}`,
        header: currencies.length > 1 ? `${header} (${currency})` : header,
        currency,
        value: ({ money }) =>
          money?.currencies.filter((one) => one.currency === currency).map(add)[0],
      }),
    );
  const count = {
    numeric: true,
    ...(installed.billing && { wideOnly: true as const }),
  } as const;
  const moneyColumns = [
    ...amounts("", t.unpaid, sumOpen).map((column) => ({ ...column, ...count })),
    ...amounts("overdue", t.overdue, sumOverdue),
    linked("/app/overview", {
      id: "uncharged",
      header: t.unchargedPeriods,
      value: ({ money }) => money?.uncharged.length,
      numeric: true,
    }),
    linked("/app/money/transfers", {
      id: "transfers",
      header: t.transfers,
      value: ({ money }) => money?.openTransfers,
      ...count,
    }),
  ];
  const columns = [
    linked("/app/overview", {
      id: "name",
      header: t.building,
      value: ({ buildingId }) => buildings.find(({ id }) => id === buildingId)?.name,
    }),
    ...(installed.billing ? moneyColumns : []),
    linked("/app/desk", {
      id: "tickets",
      header: t.openTickets,
      value: ({ tickets }) => tickets?.open,
      ...count,
    }),
    linked("/app/desk?overdue=1&sort=due", {
      id: "late",
      header: t.overdueTickets,
      value: ({ tickets }) => tickets?.overdue,
      ...count,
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
