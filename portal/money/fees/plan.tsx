/** The page of one fee plan. It previews what each payer would owe for a period, before the invoices are drafted. */

import type { VNode } from "preact";
import { useLocation } from "preact-iso/router";
import { api, type ChargePlan, type ResponseBody } from "../../api/api.ts";
import { useApi } from "../../api/hooks.ts";
import { useZones } from "../../invoices/parts.tsx";
import { formatDay, formatMoney } from "../../language/format.ts";
import { getToday } from "../../language/period.ts";
import { ActionButton } from "../../ui/button.tsx";
import { ControlledSelect } from "../../ui/choice.tsx";
import { WhenLoaded } from "../../ui/loaded.tsx";
import { Card, FactList, Page } from "../../ui/page.tsx";
import { formatPeriodName, listPeriods } from "../calendar.ts";
import { useSettings } from "../money-page.tsx";
import { t as sheetTexts } from "../sheets/words.ts";
import { BlockedNotice, findBlocker } from "./blocked.tsx";
import { CustomAmounts, SetCustomAmount } from "./custom-amounts.tsx";
import { ChargeTable, describePlan, MissingPayerWarning } from "./parts.tsx";
import { ChangeAmount, EditPlan } from "./plan-forms.tsx";
import { automationModes, explain, payers, t } from "./words.ts";

export default function Plan({ id }: { id: string }): VNode {
  const planQuery = useApi("/charge-plans/{id}", { path: { id } });
  const settings = useSettings(planQuery.data?.buildingId);
  return (
    <Page title={planQuery.data?.name ?? t.plans} back="/app/money/fees" wide>
      <WhenLoaded query={planQuery}>
        {(plan) => (
          <WhenLoaded query={settings}>
            {({ currency }) =>
              currency && (
                <div class="with-side">
                  <div>
                    <Card>
                      <FactList
                        facts={[
                          [t.amount, describePlan(plan, currency)],
                          [
                            t.earlierRates,
                            plan.earlierRates
                              .map(
                                ({ amount, until }) =>
                                  `${formatMoney(amount, currency)} ${t.until({ day: formatDay(until) })}`,
                              )
                              .join(", "),
                          ],
                          [t.whoPays, payers[plan.payer]],
                          [t.automatic, automationModes[plan.automatic ?? "none"]],
                        ]}
                      />
                      <div class="d-flex flex-wrap gap-2 mt-2">
                        <EditPlan plan={plan} />
                        {plan.basis === "unit" && (
                          <a
                            class="btn btn-secondary"
                            href={`/app/money/plans/${id}/import`}
                          >
                            {sheetTexts.importAmounts}
                          </a>
                        )}
                      </div>
                    </Card>
                    <CustomAmounts plan={plan} currency={currency} />
                  </div>
                  <PeriodPreview plan={plan} currency={currency} />
                </div>
              )
            }
          </WhenLoaded>
        )}
      </WhenLoaded>
    </Page>
  );
}

function PeriodPreview({
  plan,
  currency,
}: {
  plan: ChargePlan;
  currency: string;
}): VNode {
  const { path: currentPath, query, route } = useLocation();
  const { current, periods } = listPeriods(plan, getToday(useZones()(plan.buildingId)));
  const period = query.period ?? current;
  const path = { id: plan.id };
  const preview = useApi("/charge-plans/{id}/preview", { path, query: { period } });
  const blocker = findBlocker(preview.error);

  async function createDrafts(): Promise<void> {
    const run = await api.post("/charge-plans/{id}/runs", { path, body: { period } });
    route(`/app/money/runs/${run.id}`);
  }

  return (
    <Card title={t.preview}>
      <div class="d-flex flex-wrap align-items-end gap-2 mb-3">
        <ControlledSelect
          label={t.period}
          value={period}
          choices={periods.map((value) => [value, formatPeriodName(value)])}
          onChange={(next) => route(`${currentPath}?period=${next}`, true)}
        />
        <ChangeAmount plan={plan} currency={currency} period={period} periods={periods} />
        <SetCustomAmount
          plan={plan}
          currency={currency}
          period={period}
          periods={periods}
          unitId={blocker?.flats[0]?.unitId}
        />
      </div>
      {blocker ? (
        <BlockedNotice {...blocker} buildingId={plan.buildingId} />
      ) : (
        <WhenLoaded query={preview} explain={explain}>
          {(result) => (
            <Preview preview={result} currency={currency} onDraft={createDrafts} />
          )}
        </WhenLoaded>
      )}
    </Card>
  );
}

function Preview(props: {
  preview: ResponseBody<"get", "/charge-plans/{id}/preview">;
  currency: string;
  onDraft: () => unknown;
}): VNode {
  const {
    preview: { from, to, charges, missing, open, wrong, outdated, mispriced, runId },
    currency,
  } = props;
  const rows = (missing.length > 0 ? missing : charges).map((charge) => ({
    ...charge,
    detail:
      charge.from === from && charge.to === to
        ? ""
        : `${formatDay(charge.from)} – ${formatDay(charge.to)}`,
  }));
  const sum = formatMoney(
    rows.reduce((total, { amount }) => total + amount, 0),
    currency,
  );
  const describeSum = wrong + outdated + mispriced > 0 ? t.planned : t.allCharged;
  return (
    <>
      <MissingPayerWarning units={open} />
      {wrong > 0 && (
        <p class="alert alert-warning">
          <a class="alert-link" href="/app/money/fees">
            {t.corrections}: {t.invoices({ count: wrong })}
          </a>
        </p>
      )}
      {outdated + mispriced > 0 && (
        <p class="alert alert-warning">
          <a class="alert-link" href={`/app/money/runs/${runId}`}>
            {mispriced > 0
              ? t.mispriced({ some: t.invoices({ count: mispriced }) })
              : explain.RUN_OUTDATED}
          </a>
          {mispriced > 0 && <span class="d-block mt-1">{t.repriceHelp}</span>}
        </p>
      )}
      {missing.length > 0 ? (
        <div class="d-flex flex-wrap align-items-center justify-content-between gap-2 mb-3">
          <span>{t.missing({ some: t.invoices({ count: missing.length }), sum })}</span>
          <ActionButton kind="primary" explain={explain} onClick={props.onDraft}>
            {t.draft}
          </ActionButton>
        </div>
      ) : (
        <p>{charges.length > 0 ? describeSum({ sum }) : t.nobodyOwes}</p>
      )}
      {rows.length > 0 && <ChargeTable charges={rows} currency={currency} />}
    </>
  );
}
