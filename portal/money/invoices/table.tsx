import type { VNode } from "preact";
import type { Invoice } from "../../api/api.ts";
import { type Column, DataTable } from "../../data-table/data-table.tsx";
import { localDay } from "../../invoices/fields.tsx";
import {
  describeStatus,
  getSignedTotal,
  isOwed,
  Status,
  useZones,
} from "../../invoices/parts.tsx";
import { t as invoices, lineKinds } from "../../invoices/words.ts";
import { day, withPeriod } from "../../language/format.ts";
import { t as fees } from "../fees/words.ts";
import { FlatLinks, listNames, useFlats } from "../flats.tsx";
import { t } from "./words.ts";

const getName = (one: Invoice): string => one.number ?? describeStatus(one);
const getCurrency = ({ currency }: Invoice): string => currency;

/** What it adds to the sum: a credit note counts against it, and a discarded draft not at all. */
const getTotal = (one: Invoice): number | null =>
  one.status === "void" && !one.number ? null : getSignedTotal(one);

export function InvoiceTable(props: {
  of: readonly Invoice[];
  initialSort?: string;
}): VNode {
  const [flats, findZone] = [useFlats(), useZones()];
  const dayColumn = (id: "issuedAt" | "dueAt", header: string): Column<Invoice> => ({
    id,
    header,
    wideOnly: true,
    value: (one) => one[id] && localDay(one[id], findZone(one.buildingId)),
    cell: (one) =>
      one[id] && (
        <span class="text-nowrap">{day(one[id], findZone(one.buildingId))}</span>
      ),
  });
  const columns: Column<Invoice>[] = [
    {
      id: "number",
      header: t.number,
      value: getName,
      cell: (one) => (
        <a class="text-nowrap" href={`/app/invoices/${one.id}`}>
          {getName(one)}
        </a>
      ),
    },
    {
      id: "payer",
      header: fees.payer,
      value: ({ buyer }) => buyer.name,
      cell: (one) => (
        <>
          <a
            href={
              one.accountId && one.number
                ? `/app/money/payers/${one.accountId}`
                : `/app/invoices/${one.id}`
            }
          >
            {one.buyer.name}
          </a>
          <div class="d-md-none">
            <Status of={one} />
          </div>
        </>
      ),
    },
    {
      id: "flat",
      header: fees.unit,
      wideOnly: true,
      value: ({ unitId }) => listNames(flats.find([unitId])),
      cell: ({ unitId }) => <FlatLinks of={flats.find([unitId])} />,
    },
    {
      id: "text",
      header: invoices.subject,
      wideOnly: true,
      value: ({ lines, period }) => withPeriod(lines[0]?.text, period),
    },
    dayColumn("issuedAt", invoices.date),
    dayColumn("dueAt", invoices.due),
    {
      id: "status",
      header: invoices.status,
      wideOnly: true,
      value: describeStatus,
      cell: (one) => <Status of={one} />,
    },
    { id: "total", header: invoices.total, currency: getCurrency, value: getTotal },
    ...(props.of.some(({ writtenOff }) => writtenOff > 0)
      ? [
          {
            id: "writtenOff",
            header: lineKinds.write_off,
            currency: getCurrency,
            wideOnly: true,
            value: ({ writtenOff }: Invoice) => writtenOff || null,
          } as const,
        ]
      : []),
    {
      id: "rest",
      header: invoices.rest,
      currency: getCurrency,
      wideOnly: true,
      value: (one) => (isOwed(one) ? one.rest : null),
    },
  ];
  return (
    <DataTable
      label={invoices.invoices}
      rows={props.of}
      rowId={({ id }) => id}
      columns={columns}
      initialSort={props.initialSort ?? ""}
    />
  );
}
