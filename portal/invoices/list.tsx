/** The page with the user's own balance and invoices. Unpaid invoices are listed first. */
import type { VNode } from "preact";
import { useAllPages, useList } from "../api/hooks.ts";
import { FailedRefunds } from "../payments/failed-refunds.tsx";
import { usePerson } from "../shell/person.ts";
import { PagedList, WhenLoaded } from "../ui/loaded.tsx";
import { Card, Page } from "../ui/page.tsx";
import { Balance, InvoiceRows, InvoiceTabs, isOwed, UNPAID_STATUSES } from "./parts.tsx";
import { t } from "./words.ts";

export default function Invoices(): VNode {
  const { me, buildings } = usePerson();
  const accounts = useAllPages("/payer-accounts");
  const unpaidInvoices = useAllPages("/invoices", {
    query: { payerId: me.id, kind: "invoice", status: UNPAID_STATUSES },
  });
  const invoiceList = useList("/invoices", {
    query: { payerId: me.id, status: [...UNPAID_STATUSES, "paid", "void"] },
  });
  return (
    <Page title={t.invoices}>
      <InvoiceTabs />
      <FailedRefunds payerId={me.id} />
      <WhenLoaded query={accounts}>
        {(ownAccounts) =>
          ownAccounts.map((account) => (
            <Card key={account.id}>
              <h2 class="h6 text-body-secondary mb-1">
                {ownAccounts.length > 1
                  ? (buildings.find(({ id }) => id === account.buildingId)?.name ??
                    account.address)
                  : t.balance}
              </h2>
              <Balance account={account} />
            </Card>
          ))
        }
      </WhenLoaded>
      <WhenLoaded query={unpaidInvoices}>
        {(items) =>
          items.length > 0 && (
            <>
              <h2 class="h5">{t.open}</h2>
              <InvoiceRows
                invoices={items.toSorted((a, b) =>
                  (a.dueAt ?? "").localeCompare(b.dueAt ?? ""),
                )}
              />
            </>
          )
        }
      </WhenLoaded>
      <PagedList query={invoiceList} empty={t.none}>
        {(items) => {
          const settledInvoices = items.filter(
            (invoice) => invoice.number && !isOwed(invoice),
          );
          return (
            settledInvoices.length > 0 && (
              <>
                <h2 class="h5">{t.earlier}</h2>
                <InvoiceRows invoices={settledInvoices} />
              </>
            )
          );
        }}
      </PagedList>
    </Page>
  );
}
