/** Payers with their balances, of one building or of all. */
import type { ComponentProps, VNode } from "preact";
import { useState } from "preact/hooks";
import { type Column, DataTable } from "../../data-table/data-table.tsx";
import { localDay } from "../../invoices/fields.tsx";
import { useZones } from "../../invoices/parts.tsx";
import { t as invoices } from "../../invoices/words.ts";
import { day } from "../../language/format.ts";
import { useBuildingNames, useScope } from "../../shell/scope.tsx";
import { t as fees } from "../fees/words.ts";
import { type Flat, FlatLinks, listNames } from "../flats.tsx";
import { t as all } from "../words.ts";
import { type Outcome, Reminded, RemindMany } from "./remind-many.tsx";
import { sides, t } from "./words.ts";

export interface PayerRow {
  id: string;
  buildingId: string;
  name: string;
  address: string;
  flats: readonly Flat[];
  currency: string;
  open: number;
  overdue: number;
  credit: number;
  oldestDueAt?: string | null;
  reminders?: number;
}

export function usePayerColumns(): Column<PayerRow>[] {
  const [zoneOf, nameBuilding, { isEverywhere }] = [
    useZones(),
    useBuildingNames(),
    useScope(),
  ];
  const sum = (
    field: "open" | "overdue" | "credit",
    header: string,
  ): Column<PayerRow> => ({
    id: field,
    header,
    value: (row) => row[field] || null,
    currency: ({ currency }) => currency,
  });
  return [
    {
      id: "name",
      header: t.name,
      value: ({ name }) => name,
      cell: (row) => (
        <>
          <a href={`/app/money/payers/${row.id}`}>{row.name}</a>
          {isEverywhere && (
            <div class="d-md-none text-body-secondary">
              {nameBuilding(row.buildingId)}
            </div>
          )}
        </>
      ),
    },
    ...(isEverywhere
      ? [
          {
            id: "building",
            header: all.building,
            wideOnly: true as const,
            value: (row: PayerRow) => nameBuilding(row.buildingId),
          },
        ]
      : []),
    {
      id: "flat",
      header: fees.unit,
      wideOnly: true,
      value: (row) => listNames(row.flats),
      cell: (row) => <FlatLinks of={row.flats} buildingId={row.buildingId} />,
    },
    {
      id: "address",
      header: t.address,
      wideOnly: true,
      exportOnly: isEverywhere,
      value: ({ address }) => address.replaceAll("\n", ", "),
    },
    {
      id: "due",
      header: invoices.due,
      wideOnly: true,
      value: ({ oldestDueAt: at, buildingId }) => at && localDay(at, zoneOf(buildingId)),
      cell: ({ oldestDueAt: at, buildingId }) => at && day(at, zoneOf(buildingId)),
    },
    {
      id: "reminders",
      header: t.reminderLevel,
      wideOnly: true,
      numeric: true,
      value: ({ reminders }) => reminders || null,
    },
    sum("open", t.unpaid),
    { ...sum("overdue", invoices.overdue), ...(!isEverywhere && { wideOnly: true }) },
    { ...sum("credit", sides.credit), ...(isEverywhere && { wideOnly: true }) },
  ];
}

export function PayerTable(props: {
  label: string;
  rows: readonly PayerRow[];
  remote?: NonNullable<ComponentProps<typeof DataTable<PayerRow>>["remote"]>;
  /** The rows are those of an earlier day, on which nobody can be reminded. */
  isPast?: boolean;
}): VNode {
  const { isPast, ...table } = props;
  const [outcome, setOutcome] = useState<Outcome>();
  const remind = (selected: PayerRow[], clear: () => void): VNode => (
    <RemindMany
      of={selected}
      onDone={(done) => {
        setOutcome(done);
        clear();
      }}
    />
  );
  return (
    <>
      {outcome && <Reminded of={outcome} />}
      <DataTable
        {...table}
        rowId={(row) => row.id + row.currency}
        columns={usePayerColumns()}
        actions={isPast ? undefined : remind}
      />
    </>
  );
}
