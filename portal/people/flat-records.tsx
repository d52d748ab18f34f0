/** What the other parts of the portal hold about a flat. */
import type { VNode } from "preact";
import { useAll, useList } from "../api/hooks.ts";
import { describeBalance, InvoiceRows } from "../invoices/parts.tsx";
import { installed } from "../shell/services.ts";
import { TicketRows } from "../tickets/rows.tsx";
import { Listed, Loaded } from "../ui/loaded.tsx";
import { Heading, Row, Rows } from "../ui/page.tsx";
import { t } from "./words.ts";

export interface Place {
  buildingId: string;
  unitId: string;
}

export function FlatRecords(place: Place): VNode {
  const tickets = useList("/tickets", { query: { ...place, limit: 5, covers: "tiny" } });
  return (
    <>
      {installed.billing && <MoneyRecords {...place} />}
      <Heading text={t.tickets} />
      <Listed from={tickets} empty={t.noTickets}>
        {(all) => <TicketRows of={all} />}
      </Listed>
    </>
  );
}

function MoneyRecords(place: Place): VNode {
  const invoices = useList("/invoices", { query: { ...place, limit: 5 } });
  const noInvoices = (
    <>
      {t.noInvoices} <a href="/app/money/fees">{t.toFees}</a>
    </>
  );
  return (
    <>
      <Payers {...place} />
      <Heading text={t.invoices} />
      <Listed from={invoices} empty={noInvoices}>
        {(all) => <InvoiceRows invoices={all} />}
      </Listed>
    </>
  );
}

function Payers({ buildingId: id, unitId }: Place): VNode {
  const accounts = useAll("/buildings/{id}/payer-accounts", {
    path: { id },
    query: { unitId },
  });
  return (
    <Loaded from={accounts}>
      {(all) =>
        all.length > 0 && (
          <>
            <Heading text={t.payers} />
            <Rows>
              {all.map((one) => (
                <Row
                  key={one.id}
                  title={one.name}
                  href={`/app/money/payers/${one.id}`}
                  aside={one.balances
                    .map(({ open, credit, currency }) =>
                      describeBalance(open - credit, currency),
                    )
                    .join(", ")}
                >
                  {one.unitIds.length > 1 && t.severalFlats}
                </Row>
              ))}
            </Rows>
          </>
        )
      }
    </Loaded>
  );
}
