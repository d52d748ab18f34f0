import type { VNode } from "preact";
import type { Invoice } from "../../api/api.ts";
import { type Column, DataTable } from "../../data-table/data-table.tsx";
import {
  describeStatus,
  getSignedTotal,
  InvoiceStatus,
  isOwed,
  useZones,
} from "../../invoices/parts.tsx";
import { t as invoiceTexts, lineKinds } from "../../invoices/words.ts";
import { appendPeriod, formatDay } from "../../language/format.ts";
import { toLocalDay } from "../../language/period.ts";
import { t as feeTexts } from "../fees/words.ts";
import { FlatLinks, joinFlatNames, useFlats } from "../flats.tsx";
import { t } from "./words.ts";

const getName = (invoice: Invoice): string => invoice.number ?? describeStatus(invoice);
const getCurrency = ({ currency }: Invoice): string => currency;

/** Returns what the invoice adds to the table's sum. A credit note is negative, and a discarded draft returns null. */
const getTotal = (invoice: Invoice): number | null =>
  invoice.status === "void" && !invoice.number ? null : getSignedTotal(invoice);

export function InvoiceTable(props: {
  invoices: readonly Invoice[];
  initialSort?: string;
}): VNode {
  const [flats, findZone] = [useFlats(), useZones()];
  const dayColumn = (id: "issuedAt" | "dueAt", header: string): Column<Invoice> => ({
    id,
    header,
    wideOnly: true,
    value: (invoice) =>
      invoice[id] && toLocalDay(invoice[id], findZone(invoice.buildingId)),
    cell: (invoice) =>
      invoice[id] && (
        <span class="text-nowrap">
          {formatDay(invoice[id], findZone(invoice.buildingId))}
        </span>
      ),
  });
  const columns: Column<Invoice>[] = [
    {
      id: "number",
      header: t.number,
      value: getName,
      cell: (invoice) => (
        <a class="text-nowrap" href={`/app/invoices/${invoice.id}`}>
          {getName(invoice)}
        </a>
      ),
    },
    {
      id: "payer",
      header: feeTexts.payer,
      value: ({ buyer }) => buyer.name,
      cell: (invoice) => (
        <>
          <a
            href={
              invoice.accountId && invoice.number
                ? `/app/money/payers/${invoice.accountId}`
                : `/app/invoices/${invoice.id}`
            }
          >
            {invoice.buyer.name}
          </a>
          <div class="d-md-none">
            <InvoiceStatus invoice={invoice} />
          </div>
        </>
      ),
    },
    {
      id: "flat",
      header: feeTexts.unit,
      wideOnly: true,
      value: ({ unitId }) => joinFlatNames(flats.find([unitId])),
      cell: ({ unitId }) => <FlatLinks flats={flats.find([unitId])} />,
    },
    {
      id: "text",
      header: invoiceTexts.subject,
      wideOnly: true,
      value: ({ lines, period }) => appendPeriod(lines[0]?.text, period),
    },
    dayColumn("issuedAt", invoiceTexts.date),
    dayColumn("dueAt", invoiceTexts.due),
    {
      id: "status",
      header: invoiceTexts.status,
      wideOnly: true,
      value: describeStatus,
      cell: (invoice) => <InvoiceStatus invoice={invoice} />,
    },
    { id: "total", header: invoiceTexts.total, currency: getCurrency, value: getTotal },
    ...(props.invoices.some(({ writtenOff }) => writtenOff > 0)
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
      header: invoiceTexts.rest,
      currency: getCurrency,
      wideOnly: true,
      value: (invoice) => (isOwed(invoice) ? invoice.rest : null),
    },
  ];
  return (
    <DataTable
      label={invoiceTexts.invoices}
      rows={props.invoices}
      rowId={({ id }) => id}
      columns={columns}
      initialSort={props.initialSort ?? ""}
    />
  );
}
