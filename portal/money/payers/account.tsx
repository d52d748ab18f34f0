/** The page on which a manager sees one payer's account. */

import type { VNode } from "preact";
import { useAllPages, useApi } from "../../api/hooks.ts";
import {
  Balance,
  groupInFours,
  InvoiceRows,
  UNPAID_STATUSES,
} from "../../invoices/parts.tsx";
import { Statements } from "../../invoices/statement.tsx";
import { t as invoiceTexts } from "../../invoices/words.ts";
import { manages, usePerson } from "../../shell/person.ts";
import { WhenLoaded } from "../../ui/loaded.tsx";
import { Card, FactList, Page } from "../../ui/page.tsx";
import { t as feeTexts } from "../fees/words.ts";
import { FlatLinks, useFlats } from "../flats.tsx";
import { tabs } from "../words.ts";
import { AccountActions } from "./account-actions.tsx";
import { LinkButton } from "./links.tsx";
import { ManualItems, RecordMoneyButtons } from "./manual-items.tsx";
import { WaitingReminders } from "./reminders.tsx";
import { t } from "./words.ts";

export default function Account({ id }: { id: string }): VNode {
  const accountQuery = useApi("/payer-accounts/{id}", { path: { id } });
  const unpaidInvoices = useAllPages("/invoices", {
    query: { accountId: id, kind: "invoice", status: UNPAID_STATUSES },
  });
  const flats = useFlats().find(accountQuery.data?.unitIds ?? []);
  const { me } = usePerson();
  return (
    <Page
      title={accountQuery.data?.name ?? tabs.payers}
      back="/app/money/payers"
      wide
      actions={
        accountQuery.data &&
        manages(me, accountQuery.data.buildingId) && (
          <AccountActions account={accountQuery.data} />
        )
      }
    >
      <WhenLoaded query={accountQuery}>
        {(account) => (
          <>
            {manages(me, account.buildingId) && (
              <WaitingReminders buildingId={account.buildingId} accountId={id} />
            )}
            <div class="with-side">
              <div>
                <Card>
                  <Balance account={account} />
                  <FactList
                    facts={[
                      [
                        feeTexts.unit,
                        flats.length > 0 && <FlatLinks key="flats" flats={flats} />,
                      ],
                      [
                        t.address,
                        <span key="address" class="prose">
                          {account.address}
                        </span>,
                      ],
                      [
                        t.login,
                        <div
                          key="login"
                          class="d-flex flex-wrap align-items-baseline gap-2"
                        >
                          {account.payerId ? t.hasLogin : t.hasNoLogin}
                          {manages(me, account.buildingId) && (
                            <LinkButton account={account} />
                          )}
                        </div>,
                      ],
                      [t.email, account.email],
                      ["IBAN", account.ibans.map(groupInFours).join(", ")],
                    ]}
                  />
                  {manages(me, account.buildingId) && (
                    <RecordMoneyButtons account={account} />
                  )}
                </Card>
                <WhenLoaded query={unpaidInvoices}>
                  {(items) =>
                    items.length > 0 && (
                      <>
                        <h2 class="h5">{invoiceTexts.open}</h2>
                        <InvoiceRows invoices={items} />
                      </>
                    )
                  }
                </WhenLoaded>
              </div>
              <div>
                <Statements accounts={[account]} />
                {manages(me, account.buildingId) && <ManualItems account={account} />}
              </div>
            </div>
          </>
        )}
      </WhenLoaded>
    </Page>
  );
}
