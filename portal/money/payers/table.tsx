/** The table of payers and their balances, for one building or for all buildings. */
import type { ComponentProps, VNode } from "preact";
import { useState } from "preact/hooks";
import { type Column, DataTable } from "../../data-table/data-table.tsx";
import { useZones } from "../../invoices/parts.tsx";
import { t as invoiceTexts } from "../../invoices/words.ts";
import { formatDay } from "../../language/format.ts";
import { toLocalDay } from "../../language/period.ts";
import { useBuildingNames, useScope } from "../../shell/scope.tsx";
import { t as feeTexts } from "../fees/words.ts";
import { type Flat, FlatLinks, joinFlatNames } from "../flats.tsx";
import { t as moneyTexts } from "../words.ts";
import { type Outcome, ReminderOutcome, RemindMany } from "./remind-many.tsx";
import { balanceSides, t } from "./words.ts";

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
  const [findZone, nameBuilding, { isEverywhere }] = [
    useZones(),
    useBuildingNames(),
    useScope(),
  ];
  const toAmountColumn = (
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
            header: moneyTexts.building,
            wideOnly: true as const,
            value: (row: PayerRow) => nameBuilding(row.buildingId),
          },
        ]
      : []),
    {
      id: "flat",
      header: feeTexts.unit,
      wideOnly: true,
      value: (row) => joinFlatNames(row.flats),
      cell: (row) => <FlatLinks flats={row.flats} buildingId={row.buildingId} />,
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
      header: invoiceTexts.due,
      wideOnly: true,
      value: ({ oldestDueAt: dueAt, buildingId }) =>
        dueAt && toLocalDay(dueAt, findZone(buildingId)),
      cell: ({ oldestDueAt: dueAt, buildingId }) =>
        dueAt && formatDay(dueAt, findZone(buildingId)),
    },
    {
      id: "reminders",
      header: t.reminderLevel,
      wideOnly: true,
      numeric: true,
      value: ({ reminders }) => reminders || null,
    },
    toAmountColumn("open", t.unpaid),
    {
      ...toAmountColumn("overdue", invoiceTexts.overdue),
      ...(!isEverywhere && { wideOnly: true }),
    },
    {
      ...toAmountColumn("credit", balanceSides.credit),
      ...(isEverywhere && { wideOnly: true }),
    },
  ];
}

export function PayerTable(props: {
  label: string;
  rows: readonly PayerRow[];
  remote?: NonNullable<ComponentProps<typeof DataTable<PayerRow>>["remote"]>;
  /** True if the rows show the balances of a past day. The table then offers no reminders. */
  isPast?: boolean;
}): VNode {
  const { isPast, ...tableProps } = props;
  const [outcome, setOutcome] = useState<Outcome>();
  const renderRemindButton = (selected: PayerRow[], clear: () => void): VNode => (
    <RemindMany
      payers={selected}
      onDone={(result) => {
        setOutcome(result);
        clear();
      }}
    />
  );
  return (
    <>
      {outcome && <ReminderOutcome outcome={outcome} />}
      <DataTable
        {...tableProps}
        rowId={(row) => row.id + row.currency}
        columns={usePayerColumns()}
        actions={isPast ? undefined : renderRemindButton}
      />
    </>
  );
}
