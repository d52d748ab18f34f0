/** Lists a flat's payer accounts, invoices and tickets on the flat's page. */
import type { VNode } from "preact";
import { useAllPages, useList } from "../api/hooks.ts";
import { describeBalance, InvoiceRows } from "../invoices/parts.tsx";
import { installed } from "../shell/services.ts";
import { TicketRows } from "../tickets/rows.tsx";
import { PagedList, WhenLoaded } from "../ui/loaded.tsx";
import { Heading, Row, Rows } from "../ui/page.tsx";
import { t } from "./words.ts";

export interface FlatIds {
  buildingId: string;
  unitId: string;
}

export function FlatRecords(flatIds: FlatIds): VNode {
  const tickets = useList("/tickets", {
    query: { ...flatIds, limit: 5, covers: "tiny" },
  });
  return (
    <>
      {installed.billing && <MoneyRecords {...flatIds} />}
      <Heading text={t.tickets} />
      <PagedList query={tickets} empty={t.noTickets}>
        {(items) => <TicketRows tickets={items} />}
      </PagedList>
    </>
  );
}

function MoneyRecords(flatIds: FlatIds): VNode {
  const invoices = useList("/invoices", { query: { ...flatIds, limit: 5 } });
  const noInvoices = (
    <>
      {t.noInvoices} <a href="/app/money/fees">{t.toFees}</a>
    </>
  );
  return (
    <>
      <Payers {...flatIds} />
      <Heading text={t.invoices} />
      <PagedList query={invoices} empty={noInvoices}>
        {(items) => <InvoiceRows invoices={items} />}
      </PagedList>
    </>
  );
}

function Payers({ buildingId: id, unitId }: FlatIds): VNode {
  const accounts = useAllPages("/buildings/{id}/payer-accounts", {
    path: { id },
    query: { unitId },
  });
  return (
    <WhenLoaded query={accounts}>
      {(items) =>
        items.length > 0 && (
          <>
            <Heading text={t.payers} />
            <Rows>
              {items.map((account) => (
                <Row
                  key={account.id}
                  title={account.name}
                  href={`/app/money/payers/${account.id}`}
                  aside={account.balances
                    .map(({ open, credit, currency }) =>
                      describeBalance(open - credit, currency),
                    )
                    .join(", ")}
                >
                  {account.unitIds.length > 1 && t.severalFlats}
                </Row>
              ))}
            </Rows>
          </>
        )
      }
    </WhenLoaded>
  );
}
