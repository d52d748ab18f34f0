/** The page that shows the accountant what each payer owed at the end of a given day. */
import type { VNode } from "preact";
import { useLocation } from "preact-iso/router";
import { useApi } from "../../api/hooks.ts";
import { type Column, DataTable } from "../../data-table/data-table.tsx";
import { t as invoiceTexts } from "../../invoices/words.ts";
import { formatDay, formatMoney } from "../../language/format.ts";
import { getToday } from "../../language/period.ts";
import { useBuilding } from "../../shell/person.ts";
import { WhenLoaded } from "../../ui/loaded.tsx";
import { Card, FactList, Page } from "../../ui/page.tsx";
import { NoDebtors } from "../payers/no-debtors.tsx";
import { balanceSides, t as payerTexts } from "../payers/words.ts";
import { t } from "./words.ts";

export default function Debtors(): VNode {
  const { id, timeZone } = useBuilding();
  const { date = getToday(timeZone) } = useLocation().query;
  const debtors = useApi("/buildings/{id}/debtors", { path: { id }, query: { date } });
  type Debtor = NonNullable<typeof debtors.data>["items"][number];
  const currency = (row: Debtor): string => row.currency;
  const columns: Column<Debtor>[] = [
    {
      id: "name",
      header: payerTexts.name,
      value: ({ name }) => name,
      cell: (row) => <a href={`/app/money/payers/${row.accountId}`}>{row.name}</a>,
    },
    {
      id: "address",
      header: payerTexts.address,
      wideOnly: true,
      value: (row) => row.address,
    },
    { id: "open", header: payerTexts.unpaid, value: ({ open }) => open, currency },
    {
      id: "overdue",
      header: invoiceTexts.overdue,
      value: (row) => row.overdue || null,
      currency,
    },
  ];
  return (
    <Page title={t.debtors} back="/app/money/books">
      <WhenLoaded query={debtors}>
        {({ items, totals }) => (
          <>
            <p>{t.debtorsOn({ day: formatDay(date) })}</p>
            {totals.map(({ currency, open, credit, prepaid, balance }) => (
              <Card key={currency}>
                <FactList
                  facts={[
                    [payerTexts.unpaid, formatMoney(open, currency)],
                    [balanceSides.credit, formatMoney(credit + prepaid, currency)],
                    [t.receivables, formatMoney(balance, currency)],
                  ]}
                />
              </Card>
            ))}
            {items.length > 0 ? (
              <DataTable
                label={`${t.debtors} ${date}`}
                rows={items}
                rowId={(row) => row.accountId + row.currency}
                columns={columns}
              />
            ) : (
              <NoDebtors filter={{ buildingIds: [id], date }}>
                <p>{payerTexts.noDebtors}</p>
              </NoDebtors>
            )}
          </>
        )}
      </WhenLoaded>
    </Page>
  );
}
