/** The page with a building's payers and their balances. The payers with the highest overdue amounts come first. */

import type { VNode } from "preact";
import { useLocation } from "preact-iso/router";
import type { PayerAccount } from "../../api/api.ts";
import { useAllPages, useApi } from "../../api/hooks.ts";
import { texts } from "../../language/texts.ts";
import { useBuilding } from "../../shell/person.ts";
import { useScope } from "../../shell/scope.tsx";
import { ControlledSelect } from "../../ui/choice.tsx";
import { DialogButton } from "../../ui/dialog.tsx";
import { PagedList } from "../../ui/loaded.tsx";
import { useFlats } from "../flats.tsx";
import { MoneyPage } from "../money-page.tsx";
import { t as sheetTexts } from "../sheets/words.ts";
import { tabs } from "../words.ts";
import { AllDebtors } from "./all-debtors.tsx";
import { UndecidedLinks } from "./links.tsx";
import { NoDebtors } from "./no-debtors.tsx";
import { openAccount, PayerChoice, WithPayers } from "./payer-choice.tsx";
import { DueLetters, WaitingReminders } from "./reminders.tsx";
import { SplitAccounts } from "./split-accounts.tsx";
import { PayerTable } from "./table.tsx";
import { filterLabels, t } from "./words.ts";

const debtorTexts = texts("money/debtors");

export default function Payers(): VNode {
  const {
    path,
    query: { show },
    route,
  } = useLocation();
  const { id } = useBuilding();
  const { isEverywhere } = useScope();
  const balanceFilter =
    show === "debt" || show === "overdue" || show === "credit" ? show : undefined;
  const accounts = useAllPages(
    "/buildings/{id}/payer-accounts",
    { path: { id }, query: { has: balanceFilter } },
    { enabled: !isEverywhere },
  );
  const overdue = balanceFilter === "overdue";
  const emptyMessage =
    balanceFilter === "debt" || overdue ? (
      <NoDebtors filter={{ buildingIds: [id], overdue }}>
        {overdue ? t.noneOverdue : t.noDebtors}
      </NoDebtors>
    ) : (
      t.nobody
    );
  return (
    <MoneyPage
      wide
      printTitle={isEverywhere ? debtorTexts.debtors : undefined}
      allBuildingsView={<AllDebtors />}
    >
      {() => (
        <>
          <UndecidedLinks />
          <SplitAccounts />
          <WaitingReminders buildingId={id} />
          <DueLetters />
          <div class="d-flex flex-wrap align-items-end gap-2 mb-3">
            <div class="me-auto">
              <ControlledSelect
                label={t.show}
                value={balanceFilter ?? "all"}
                choices={Object.entries(filterLabels)}
                onChange={(next) => route(`${path}?show=${next}`, true)}
              />
            </div>
            <DialogButton
              title={t.add}
              onSubmit={async (values) =>
                route(`${path}/${await openAccount(id, values)}`)
              }
            >
              <p>{t.addHelp}</p>
              <WithPayers>{(payers) => <PayerChoice payers={payers} />}</WithPayers>
            </DialogButton>
            <a class="btn btn-secondary" href="/app/money/opening-balances">
              {sheetTexts.importBalances}
            </a>
          </div>
          <PagedList query={accounts} empty={emptyMessage}>
            {(items) => <Accounts accounts={items} />}
          </PagedList>
        </>
      )}
    </MoneyPage>
  );
}

const EMPTY_BALANCE = { currency: "", open: 0, overdue: 0, credit: 0 };

function Accounts({ accounts }: { accounts: readonly PayerAccount[] }): VNode {
  const { id } = useBuilding();
  const flats = useFlats();
  const debtors = new Map(
    useApi("/buildings/{id}/debtors", { path: { id } }).data?.items.map((debtor) => [
      debtor.accountId + debtor.currency,
      debtor,
    ]),
  );
  const rows = accounts
    .flatMap((account) =>
      (account.balances.length > 0 ? account.balances : [EMPTY_BALANCE]).map(
        (balance) => ({
          ...debtors.get(account.id + balance.currency),
          ...account,
          ...balance,
          flats: flats.find(account.unitIds),
        }),
      ),
    )
    .sort(
      (a, b) => b.overdue - a.overdue || b.open - a.open || a.name.localeCompare(b.name),
    );
  return <PayerTable label={tabs.payers} rows={rows} />;
}
