/** Who would owe what for a period, before the invoices are drafted. */

import type { VNode } from "preact";
import { useLocation } from "preact-iso/router";
import { type Answer, api, type ChargePlan } from "../../api/api.ts";
import { useApi } from "../../api/hooks.ts";
import { today } from "../../invoices/fields.tsx";
import { useZones } from "../../invoices/parts.tsx";
import { day, money } from "../../language/format.ts";
import { ActionButton } from "../../ui/button.tsx";
import { Choice } from "../../ui/choice.tsx";
import { Loaded } from "../../ui/loaded.tsx";
import { Card, Facts, Page } from "../../ui/page.tsx";
import { periodName, periodsOf } from "../calendar.ts";
import { useSettings } from "../frame.tsx";
import { t as sheets } from "../sheets/words.ts";
import { Blocked, findObstacle } from "./blocked.tsx";
import { OwnAmounts, SetOwnAmount } from "./own-amounts.tsx";
import { ChargeTable, termsOf, WithoutPayer } from "./parts.tsx";
import { ChangeAmount, EditPlan } from "./plan-forms.tsx";
import { automatic, explain, payers, t } from "./words.ts";

export default function Plan({ id }: { id: string }): VNode {
  const found = useApi("/charge-plans/{id}", { path: { id } });
  const settings = useSettings(found.data?.buildingId);
  return (
    <Page title={found.data?.name ?? t.plans} back="/app/money/fees" wide>
      <Loaded from={found}>
        {(plan) => (
          <Loaded from={settings}>
            {({ currency }) =>
              currency && (
                <div class="with-side">
                  <div>
                    <Card>
                      <Facts
                        of={[
                          [t.amount, termsOf(plan, currency)],
                          [
                            t.earlierRates,
                            plan.earlierRates
                              .map(
                                ({ amount, until }) =>
                                  `${money(amount, currency)} ${t.until({ day: day(until) })}`,
                              )
                              .join(", "),
                          ],
                          [t.whoPays, payers[plan.payer]],
                          [t.automatic, automatic[plan.automatic ?? "none"]],
                        ]}
                      />
                      <div class="d-flex flex-wrap gap-2 mt-2">
                        <EditPlan of={plan} />
                        {plan.basis === "unit" && (
                          <a
                            class="btn btn-secondary"
                            href={`/app/money/plans/${id}/import`}
                          >
                            {sheets.importAmounts}
                          </a>
                        )}
                      </div>
                    </Card>
                    <OwnAmounts of={plan} currency={currency} />
                  </div>
                  <Period of={plan} currency={currency} />
                </div>
              )
            }
          </Loaded>
        )}
      </Loaded>
    </Page>
  );
}

function Period({ of, currency }: { of: ChargePlan; currency: string }): VNode {
  const { path: address, query, route } = useLocation();
  const { current, all } = periodsOf(of, today(useZones()(of.buildingId)));
  const period = query.period ?? current;
  const path = { id: of.id };
  const preview = useApi("/charge-plans/{id}/preview", { path, query: { period } });
  const obstacle = findObstacle(preview.error);

  async function draft(): Promise<void> {
    const run = await api.post("/charge-plans/{id}/runs", { path, body: { period } });
    route(`/app/money/runs/${run.id}`);
  }

  return (
    <Card title={t.preview}>
      <div class="d-flex flex-wrap align-items-end gap-2 mb-3">
        <Choice
          label={t.period}
          value={period}
          choices={all.map((one) => [one, periodName(one)])}
          onChange={(next) => route(`${address}?period=${next}`, true)}
        />
        <ChangeAmount of={of} currency={currency} period={period} periods={all} />
        <SetOwnAmount
          of={of}
          currency={currency}
          period={period}
          periods={all}
          unitId={obstacle?.flats[0]?.unitId}
        />
      </div>
      {obstacle ? (
        <Blocked {...obstacle} buildingId={of.buildingId} />
      ) : (
        <Loaded from={preview} explain={explain}>
          {(one) => <Preview of={one} currency={currency} onDraft={draft} />}
        </Loaded>
      )}
    </Card>
  );
}

function Preview(props: {
  of: Answer<"get", "/charge-plans/{id}/preview">;
  currency: string;
  onDraft: () => unknown;
}): VNode {
  const {
    of: { from, to, charges, missing, open, wrong, outdated, mispriced, runId },
    currency,
  } = props;
  const shown = (missing.length > 0 ? missing : charges).map((one) => ({
    ...one,
    detail: one.from === from && one.to === to ? "" : `${day(one.from)} – ${day(one.to)}`,
  }));
  const sum = money(
    shown.reduce((so, { amount }) => so + amount, 0),
    currency,
  );
  const describeSum = wrong + outdated + mispriced > 0 ? t.planned : t.allCharged;
  return (
    <>
      <WithoutPayer of={open} />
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
      {shown.length > 0 && <ChargeTable of={shown} currency={currency} />}
    </>
  );
}
