/** One payer's account, for managers. */

import type { VNode } from "preact";
import { useAll, useApi } from "../../api/hooks.ts";
import { Balance, grouped, InvoiceRows, UNPAID } from "../../invoices/parts.tsx";
import { Statements } from "../../invoices/statement.tsx";
import { t as invoices } from "../../invoices/words.ts";
import { manages, usePerson } from "../../shell/person.ts";
import { Loaded } from "../../ui/loaded.tsx";
import { Card, Facts, Page } from "../../ui/page.tsx";
import { t as fees } from "../fees/words.ts";
import { FlatLinks, useFlats } from "../flats.tsx";
import { tabs } from "../words.ts";
import { Contacting } from "./contacting.tsx";
import { LinkButton } from "./links.tsx";
import { Recorded, Recording } from "./recording.tsx";
import { WaitingReminders } from "./reminders.tsx";
import { t } from "./words.ts";

export default function Account({ id }: { id: string }): VNode {
  const found = useApi("/payer-accounts/{id}", { path: { id } });
  const unpaid = useAll("/invoices", {
    query: { accountId: id, kind: "invoice", status: UNPAID },
  });
  const flats = useFlats().find(found.data?.unitIds ?? []);
  const { me } = usePerson();
  return (
    <Page
      title={found.data?.name ?? tabs.payers}
      back="/app/money/payers"
      wide
      actions={
        found.data && manages(me, found.data.buildingId) && <Contacting of={found.data} />
      }
    >
      <Loaded from={found}>
        {(one) => (
          <>
            {manages(me, one.buildingId) && (
              <WaitingReminders buildingId={one.buildingId} accountId={id} />
            )}
            <div class="with-side">
              <div>
                <Card>
                  <Balance of={one} />
                  <Facts
                    of={[
                      [
                        fees.unit,
                        flats.length > 0 && <FlatLinks key="flats" of={flats} />,
                      ],
                      [
                        t.address,
                        <span key="address" class="prose">
                          {one.address}
                        </span>,
                      ],
                      [
                        t.login,
                        <div
                          key="login"
                          class="d-flex flex-wrap align-items-baseline gap-2"
                        >
                          {one.payerId ? t.hasLogin : t.hasNoLogin}
                          {manages(me, one.buildingId) && <LinkButton of={one} />}
                        </div>,
                      ],
                      [t.email, one.email],
                      ["IBAN", one.ibans.map(grouped).join(", ")],
                    ]}
                  />
                  {manages(me, one.buildingId) && <Recording of={one} />}
                </Card>
                <Loaded from={unpaid}>
                  {(items) =>
                    items.length > 0 && (
                      <>
                        <h2 class="h5">{invoices.open}</h2>
                        <InvoiceRows of={items} />
                      </>
                    )
                  }
                </Loaded>
              </div>
              <div>
                <Statements of={[one]} />
                {manages(me, one.buildingId) && <Recorded of={one} />}
              </div>
            </div>
          </>
        )}
      </Loaded>
    </Page>
  );
}
