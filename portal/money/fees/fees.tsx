/** The page with a building's fee plans, their charge runs, and the invoices that need a correction. */

import type { VNode } from "preact";
import { useAllPages, useList } from "../../api/hooks.ts";
import { useBuilding } from "../../shell/person.ts";
import { PagedList } from "../../ui/loaded.tsx";
import { Heading, Row, Rows } from "../../ui/page.tsx";
import { MoneyPage, SetUpFirst } from "../money-page.tsx";
import { t as moneyTexts } from "../words.ts";
import { AllFees } from "./all-fees.tsx";
import { Corrections } from "./corrections.tsx";
import { describePlan, formatRunName, RunStatus } from "./parts.tsx";
import { NewPlan } from "./plan-forms.tsx";
import { t } from "./words.ts";

export default function Fees(): VNode {
  return (
    <MoneyPage allBuildingsView={<AllFees />}>
      {({ currency }) =>
        currency ? (
          <FeeLists currency={currency} />
        ) : (
          <SetUpFirst>{moneyTexts.needsCurrency}</SetUpFirst>
        )
      }
    </MoneyPage>
  );
}

function FeeLists({ currency }: { currency: string }): VNode {
  const path = { id: useBuilding().id };
  const plans = useAllPages("/buildings/{id}/charge-plans", { path });
  const runs = useList("/buildings/{id}/charge-runs", { path });
  return (
    <>
      <Corrections currency={currency} />
      <Heading text={t.plans}>
        <NewPlan currency={currency} />
        <a class="btn btn-secondary" href="/app/money/fees/import">
          {t.importCharges}
        </a>
      </Heading>
      <PagedList query={plans} empty={t.noPlans}>
        {(items) => (
          <Rows>
            {items.map((plan) => (
              <Row key={plan.id} title={plan.name} href={`/app/money/plans/${plan.id}`}>
                {describePlan(plan, currency)}
              </Row>
            ))}
          </Rows>
        )}
      </PagedList>
      <Heading text={t.runs} />
      <PagedList query={runs} empty={moneyTexts.neverCharged}>
        {(items) => (
          <Rows>
            {items.map((run) => (
              <Row
                key={run.id}
                title={formatRunName(
                  run,
                  plans.data?.find(({ id }) => id === run.planId),
                )}
                href={`/app/money/runs/${run.id}`}
                aside={<RunStatus run={run} />}
              >
                {t.invoices({ count: run.drafts + run.issued - run.credited })}
              </Row>
            ))}
          </Rows>
        )}
      </PagedList>
    </>
  );
}
