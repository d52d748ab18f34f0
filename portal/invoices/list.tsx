/** One's own balance and invoices, those to pay first. */
import type { VNode } from "preact";
import { useAll, useList } from "../api/hooks.ts";
import { usePerson } from "../shell/person.ts";
import { Listed, Loaded } from "../ui/loaded.tsx";
import { Card, Page } from "../ui/page.tsx";
import { Balance, InvoiceRows, InvoiceTabs, isOwed, UNPAID } from "./parts.tsx";
import { t } from "./words.ts";

export default function Invoices(): VNode {
  const { me, buildings } = usePerson();
  const accounts = useAll("/payer-accounts");
  const unpaid = useAll("/invoices", {
    query: { payerId: me.id, kind: "invoice", status: UNPAID },
  });
  const all = useList("/invoices", {
    query: { payerId: me.id, status: [...UNPAID, "paid", "void"] },
  });
  return (
    <Page title={t.invoices}>
      <InvoiceTabs />
      <Loaded from={accounts}>
        {(own) =>
          own.map((one) => (
            <Card key={one.id}>
              <h2 class="h6 text-body-secondary mb-1">
                {own.length > 1
                  ? (buildings.find(({ id }) => id === one.buildingId)?.name ??
                    one.address)
                  : t.balance}
              </h2>
              <Balance of={one} />
            </Card>
          ))
        }
      </Loaded>
      <Loaded from={unpaid}>
        {(items) =>
          items.length > 0 && (
            <>
              <h2 class="h5">{t.open}</h2>
              <InvoiceRows
                of={items.toSorted((a, b) =>
                  (a.dueAt ?? "").localeCompare(b.dueAt ?? ""),
                )}
              />
            </>
          )
        }
      </Loaded>
      <Listed from={all} empty={t.none}>
        {(items) => {
          const earlier = items.filter((one) => one.number && !isOwed(one));
          return (
            earlier.length > 0 && (
              <>
                <h2 class="h5">{t.earlier}</h2>
                <InvoiceRows of={earlier} />
              </>
            )
          );
        }}
      </Listed>
    </Page>
  );
}
