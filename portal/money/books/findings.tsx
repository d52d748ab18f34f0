/** What the check before a close has found. */

import type { VNode } from "preact";
import type { Answer } from "../../api/api.ts";
import { day, money } from "../../language/format.ts";
import { Differences } from "../bank/differences.tsx";
import { periodName } from "../calendar.ts";
import { t as fees } from "../fees/words.ts";
import { FlatLinks } from "../flats.tsx";
import { t as all, steps } from "../words.ts";
import { t } from "./words.ts";

type PeriodCheck = Answer<"get", "/buildings/{id}/period-check">;

const StepLink = ({ to }: { to: keyof typeof steps }): VNode => (
  <a class="alert-link d-block mt-1" href={`/app/money/${to}`}>
    {steps[to]}
  </a>
);

export function Findings({ of }: { of: PeriodCheck }): VNode {
  const { waitingTransfers, unchargedFees, mispricedFees, feeCorrections } = of;
  return (
    <div role="status">
      <Bank of={of} />
      {waitingTransfers > 0 && (
        <div class="alert alert-warning">
          {all.waiting({ count: String(waitingTransfers) })}
          <StepLink to="transfers" />
        </div>
      )}
      {unchargedFees.length > 0 && (
        <div class="alert alert-warning">
          {t.uncharged}
          <ul class="mb-0">
            {unchargedFees.map(({ planId, runId, name, period, withoutPayer }) => (
              <li key={runId ?? planId + period}>
                <a
                  class="alert-link"
                  href={
                    runId
                      ? `/app/money/runs/${runId}`
                      : `/app/money/plans/${planId}?period=${period}`
                  }
                >
                  {name ?? t.imported}, {periodName(period)}
                </a>
                {withoutPayer && (
                  <div>
                    {fees.withoutPayer} <FlatLinks of={withoutPayer} class="alert-link" />
                  </div>
                )}
              </li>
            ))}
          </ul>
        </div>
      )}
      {feeCorrections > 0 && (
        <div class="alert alert-warning">
          {all.toCorrect}
          <StepLink to="fees" />
        </div>
      )}
      {mispricedFees.map(({ planId, name, period, invoices }) => (
        <div key={planId + period} class="alert alert-warning">
          {t.mispriced({ some: fees.invoices({ count: invoices }) })}
          <a
            class="alert-link d-block mt-1"
            href={`/app/money/plans/${planId}?period=${period}`}
          >
            {name}, {periodName(period)}
          </a>
        </div>
      ))}
      {of.warnings.every((warning) => warning.startsWith("bank_")) && (
        <p class="alert alert-success">{t.nothingOpen}</p>
      )}
    </div>
  );
}

function Bank({ of: { bank, warnings } }: { of: PeriodCheck }): VNode | null {
  if (!bank) return null;
  const { balance, currency, differences } = bank;
  const [on, ledger] = [day(bank.day), money(bank.ledger, currency)];
  const isUnproven = warnings.includes("bank_unproven");
  if (!isUnproven && differences.length === 0)
    return <p class="alert alert-success">{t.agrees({ on, sum: ledger })}</p>;
  return (
    <div class="alert alert-warning">
      <p class="mb-2">
        {balance === null
          ? t.noBalance({ sum: ledger })
          : t.differs({ on, bank: money(balance, currency), books: ledger })}{" "}
        {balance !== null && isUnproven && t.noLaterBalance}
      </p>
      {differences.length > 0 && <Differences of={differences} currency={currency} />}
      <StepLink to="bank" />
    </div>
  );
}
