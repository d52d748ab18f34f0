/** Lets a manager merge two payer accounts that may belong to the same person, or keep them separate. */
import type { VNode } from "preact";
import { api, type PayerAccount, type ResponseBody } from "../../api/api.ts";
import { useAllPages, useApi } from "../../api/hooks.ts";
import { describeBalance } from "../../invoices/parts.tsx";
import { useBuilding } from "../../shell/person.ts";
import { ActionButton } from "../../ui/button.tsx";
import { DialogButton } from "../../ui/dialog.tsx";
import { Select } from "../../ui/fields.tsx";
import { WhenLoaded } from "../../ui/loaded.tsx";
import { Row, Rows } from "../../ui/page.tsx";
import { showToast } from "../../ui/toast.tsx";
import { joinFlatNames, nameCollator, useFlats } from "../flats.tsx";
import { t as moneyTexts } from "../words.ts";
import { t } from "./link-words.ts";

type SplitAccount = ResponseBody<
  "get",
  "/buildings/{id}/payer-links"
>["splitAccounts"][number];

const useSplitAccounts = (): SplitAccount[] =>
  useApi("/buildings/{id}/payer-links", { path: { id: useBuilding().id } }).data
    ?.splitAccounts ?? [];

async function merge(buildingId: string, split: SplitAccount): Promise<void> {
  const { accountId, intoId, name, unitId, payerId } = split;
  const body = { name, unitId, payerId: payerId ?? undefined };
  const id =
    intoId ??
    (await api.post("/buildings/{id}/payer-accounts", { path: { id: buildingId }, body }))
      .id;
  await api.post("/payer-accounts/{id}/merge", { path: { id }, body: { accountId } });
  showToast(t.merged);
}

const keepSeparate = (id: string): Promise<unknown> =>
  api.patch("/payer-accounts/{id}", { path: { id }, body: { isSeparate: true } });

export function SplitAccounts(): VNode | null {
  const { id: buildingId } = useBuilding();
  const items = useSplitAccounts();
  if (items.length === 0) return null;
  return (
    <section class="mb-4">
      <h2 class="h5">{t.splitTitle}</h2>
      <p class="text-body-secondary">{t.splitHelp}</p>
      <Rows>
        {items.map((split) => (
          <Row
            key={split.accountId}
            title={
              <a href={`/app/money/payers/${split.accountId}`}>{split.accountName}</a>
            }
            aside={
              <>
                <DialogButton
                  title={t.merge}
                  class="btn-sm"
                  onSubmit={() => merge(buildingId, split)}
                >
                  <p>{t.mergeHelp({ from: split.accountName, into: split.name })}</p>
                </DialogButton>
                <ActionButton
                  class="btn-sm"
                  onClick={() => keepSeparate(split.accountId)}
                >
                  {t.other}
                </ActionButton>
              </>
            }
          >
            {t.paysNow({ unit: split.unitName, name: split.name })}
          </Row>
        ))}
      </Rows>
    </section>
  );
}

export function SplitAccountsNotice(): VNode | null {
  const count = useSplitAccounts().length;
  if (count === 0) return null;
  return (
    <p class="alert alert-warning">
      <a class="alert-link" href="/app/money/payers">
        {t.toMerge({ count })}
      </a>
    </p>
  );
}

export const MergeButton = ({ account }: { account: PayerAccount }): VNode => (
  <DialogButton
    title={t.mergeOther}
    submit={t.merge}
    explain={{ ACCOUNT_OF_OTHER_LOGIN: t.twoLogins }}
    onSubmit={async ({ text }) => {
      await api.post("/payer-accounts/{id}/merge", {
        path: { id: account.id },
        body: { accountId: text("accountId") },
      });
      showToast(t.merged);
    }}
  >
    <OtherAccountSelect account={account} />
    <p>{t.mergeOtherHelp({ into: account.name })}</p>
  </DialogButton>
);

function OtherAccountSelect({ account }: { account: PayerAccount }): VNode {
  const flats = useFlats();
  const describeAccount = ({ name, unitIds, address, balances }: PayerAccount): string =>
    [
      name,
      joinFlatNames(flats.find(unitIds)) || address,
      ...balances.map(({ balance, currency }) => describeBalance(balance, currency)),
    ].join(" · ");
  const path = { id: account.buildingId };
  return (
    <WhenLoaded query={useAllPages("/buildings/{id}/payer-accounts", { path })}>
      {(accounts) => (
        <Select
          name="accountId"
          label={t.otherAccount}
          choices={[
            ["", moneyTexts.choose],
            ...accounts
              .filter(({ id }) => id !== account.id)
              .map((candidate) => [candidate.id, describeAccount(candidate)] as const)
              .sort((a, b) => nameCollator.compare(a[1], b[1])),
          ]}
        />
      )}
    </WhenLoaded>
  );
}
