/** Shows the results of the check that runs before the books are closed, such as open transfers or uncharged fees. */

import type { VNode } from "preact";
import { formatDay, formatMoney } from "../../language/format.ts";
import { Differences } from "../bank/differences.tsx";
import { formatPeriodName } from "../calendar.ts";
import { t as feeTexts } from "../fees/words.ts";
import { FlatLinks } from "../flats.tsx";
import { t as moneyTexts, steps } from "../words.ts";
import { listLines, OutstandingLines, type PeriodCheck } from "./outstanding.tsx";
import { t } from "./words.ts";

const StepLink = ({ to }: { to: keyof typeof steps }): VNode => (
  <a class="alert-link d-block mt-1" href={`/app/money/${to}`}>
    {steps[to]}
  </a>
);

export function CheckResults({ check }: { check: PeriodCheck }): VNode {
  const { waitingTransfers, unchargedFees, mispricedFees, feeCorrections } = check;
  return (
    <div role="status">
      <BankComparison check={check} />
      {waitingTransfers > 0 && (
        <div class="alert alert-warning">
          {moneyTexts.waiting({ count: String(waitingTransfers) })}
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
                  {name ?? t.imported}, {formatPeriodName(period)}
                </a>
                {withoutPayer && (
                  <div>
                    {feeTexts.withoutPayer}{" "}
                    <FlatLinks flats={withoutPayer} class="alert-link" />
                  </div>
                )}
              </li>
            ))}
          </ul>
        </div>
      )}
      {feeCorrections > 0 && (
        <div class="alert alert-warning">
          {moneyTexts.toCorrect}
          <StepLink to="fees" />
        </div>
      )}
      {mispricedFees.map(({ planId, name, period, invoices }) => (
        <div key={planId + period} class="alert alert-warning">
          {t.mispriced({ some: feeTexts.invoices({ count: invoices }) })}
          <a
            class="alert-link d-block mt-1"
            href={`/app/money/plans/${planId}?period=${period}`}
          >
            {name}, {formatPeriodName(period)}
          </a>
        </div>
      ))}
      {check.laterFees?.map(({ planId, name, period }) => (
        <p key={planId + period} class="alert alert-warning">
          {t.bookedLater({ name, period: formatPeriodName(period) })}
        </p>
      ))}
      {check.warnings.every((warning) => warning.startsWith("bank_")) && (
        <p class="alert alert-success">{t.nothingOpen}</p>
      )}
    </div>
  );
}

/** The reconciliation statement: the bank's balance, plus or minus each outstanding record, is that of the books. */
function BankComparison({ check }: { check: PeriodCheck }): VNode | null {
  const { bank, warnings } = check;
  if (!bank) return null;
  const { balance, currency, outstanding = [] } = bank;
  const [date, ledger] = [formatDay(bank.day), formatMoney(bank.ledger, currency)];
  const isUnproven = warnings.includes("bank_unproven");
  const lines = listLines(check);
  if (!isUnproven && bank.differences.length + lines.length === 0)
    return <p class="alert alert-success">{t.agrees({ on: date, sum: ledger })}</p>;
  const recorded = bank.differences.filter(({ kind }) => kind === "recorded");
  const gaps = bank.differences.filter(({ kind }) => kind !== "recorded");
  const unnamedAmount = [...recorded, ...outstanding].reduce(
    (sum, { amount }) => sum - amount,
    0,
  );
  return (
    <div class="alert alert-warning">
      <p class="mb-2">
        {balance === null
          ? t.noBalance({ sum: ledger })
          : t.differs({
              on: date,
              bank: formatMoney(balance, currency),
              books: ledger,
            })}{" "}
        {balance !== null && isUnproven && t.noLaterBalance}
      </p>
      <OutstandingLines lines={lines} />
      {balance !== null && unnamedAmount !== 0 && (
        <p class="mb-2">{t.unnamed({ sum: formatMoney(unnamedAmount, currency) })}</p>
      )}
      {gaps.length > 0 && <Differences warnings={gaps} currency={currency} />}
      {(isUnproven || gaps.length > 0) && <StepLink to="bank" />}
    </div>
  );
}
