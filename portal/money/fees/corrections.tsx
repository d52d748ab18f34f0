/**
 * Lists and corrects fee invoices that have turned out to be wrong, because another person owes the days or the price
 * has changed.
 */
import type { VNode } from "preact";
import { api } from "../../api/api.ts";
import { useAllPages, useApi } from "../../api/hooks.ts";
import { formatDay, formatMoney } from "../../language/format.ts";
import { useBuilding } from "../../shell/person.ts";
import { DialogButton } from "../../ui/dialog.tsx";
import { WhenLoaded } from "../../ui/loaded.tsx";
import { Heading, Row, Rows } from "../../ui/page.tsx";
import { showToast } from "../../ui/toast.tsx";
import { SplitAccountsNotice } from "../payers/split-accounts.tsx";
import {
  type Correction,
  CreditNoteQuestions,
  toNoteAnswers,
} from "./note-questions.tsx";
import { explain, t } from "./words.ts";

type Charge = Correction["charged"];
type DayRange = Pick<Charge, "from" | "to">;

const DAY_MS = 86_400_000;

/**
 * Warns if a correction would credit days without charging them to anybody else. This happens, for example, if a flat's
 * next owner has not been entered yet.
 */
function UnchargedDaysWarning({
  corrections,
  currency,
}: {
  corrections: Correction[];
  currency: string;
}): VNode | null {
  const { data: flats = [] } = useAllPages("/buildings/{id}/units", {
    path: { id: useBuilding().id },
  });
  const countDays = ({ from, to }: DayRange): number =>
    (Date.parse(to) - Date.parse(from)) / DAY_MS + 1;
  const sumDays = (spans: DayRange[]): number =>
    spans.reduce((days, span) => days + countDays(span), 0);
  const unchargedAmount = corrections
    .filter(({ charged }) =>
      flats.some(({ id, lastDay }) => id === charged.unitId && !lastDay),
    )
    .filter(
      ({ charged, credited, isUnchanged }) => !isUnchanged && credited < charged.amount,
    )
    .reduce((sum, { charged, recharges, removedDays = [charged] }) => {
      // Only `removedDays`, the days that the payer doesn't owe, are counted. The payer's remaining days may also lack
      // a new invoice, but only because a credit note covers them.
      const rechargedSpans = recharges.filter((recharge) =>
        removedDays.some(({ from, to }) => recharge.from >= from && recharge.to <= to),
      );
      const days = sumDays(removedDays) - sumDays(rechargedSpans);
      return sum + Math.round((charged.amount * days) / countDays(charged));
    }, 0);
  if (unchargedAmount === 0) return null;
  return (
    <p class="alert alert-warning">
      {t.unowed({ sum: formatMoney(unchargedAmount, currency) })}
    </p>
  );
}

function ManualInvoicesWarning({
  corrections,
  currency,
}: {
  corrections: Correction[];
  currency: string;
}): VNode | null {
  const manualInvoices = new Map(
    corrections.flatMap(({ byHand = [] }) =>
      byHand.map((invoice) => [invoice.id, invoice]),
    ),
  );
  if (manualInvoices.size === 0) return null;
  return (
    <div class="alert alert-warning">
      {t.byHand}
      <ul class="mb-0">
        {[...manualInvoices.values()].map(({ id, number, name, text, amount }) => (
          <li key={id}>
            <a class="alert-link" href={`/app/invoices/${id}`}>
              {number}
            </a>
            {` · ${name} · ${text} · ${formatMoney(amount, currency)}`}
          </li>
        ))}
      </ul>
    </div>
  );
}

export function Corrections({
  currency,
  runId,
}: {
  currency: string;
  runId?: string;
}): VNode | null {
  const path = { id: useBuilding().id };
  const correctionsQuery = useApi("/buildings/{id}/fee-corrections", {
    path,
    query: { runId },
  });
  const formatCharge = ({ name, from, to, amount }: Charge): string =>
    [name, `${formatDay(from)} – ${formatDay(to)}`, formatMoney(amount, currency)]
      .filter(Boolean)
      .join(" · ");
  if (
    !correctionsQuery.error &&
    !correctionsQuery.data?.corrections.length &&
    !correctionsQuery.data?.unpriced
  )
    return null;
  return (
    <WhenLoaded query={correctionsQuery} explain={explain}>
      {({ corrections, left: remainingCount, unpriced = [] }) => (
        <>
          <Heading text={t.corrections}>
            {corrections.length > 0 && (
              <DialogButton
                title={t.correct}
                openerKind="primary"
                explain={explain}
                onSubmit={async ({ text }) => {
                  // The ids are sent so that the API corrects only the invoices that the manager has seen.
                  const invoiceIds = corrections.map(({ invoiceId }) => invoiceId);
                  await api.post("/buildings/{id}/fee-corrections", {
                    path,
                    body: {
                      invoiceIds,
                      runId,
                      ...toNoteAnswers(corrections, currency, text),
                    },
                  });
                  showToast(t.corrected);
                }}
              >
                <p>{t.correctHelp}</p>
                <UnchargedDaysWarning corrections={corrections} currency={currency} />
                {corrections.map(
                  (correction) =>
                    correction.notes && (
                      <CreditNoteQuestions
                        key={correction.invoiceId}
                        correction={correction}
                        currency={currency}
                        runId={runId}
                      />
                    ),
                )}
                <ManualInvoicesWarning corrections={corrections} currency={currency} />
              </DialogButton>
            )}
          </Heading>
          <SplitAccountsNotice />
          <ManualInvoicesWarning corrections={corrections} currency={currency} />
          {unpriced.map(({ id, code, message }) => (
            <p key={id} class="alert alert-warning">
              <a class="alert-link" href={`/app/money/runs/${id}`}>
                {t.unpriced}
              </a>{" "}
              {explain[code as keyof typeof explain] ?? message}
            </p>
          ))}
          <Rows>
            {corrections.map(
              ({ invoiceId, number, charged, credited, recharges, isUnchanged }) => (
                <Row
                  key={invoiceId}
                  title={[charged.unitName, number].filter(Boolean).join(" · ")}
                  href={`/app/invoices/${invoiceId}`}
                >
                  <div>
                    {t.charged}: {formatCharge(charged)}
                    {credited > 0 &&
                      ` · ${t.creditedAlready({ sum: formatMoney(credited, currency) })}`}
                  </div>
                  {isUnchanged && <div>{t.noteOpen}</div>}
                  {recharges.map((recharge) => (
                    <div key={recharge.from}>
                      {t.instead}: {formatCharge(recharge)}
                    </div>
                  ))}
                </Row>
              ),
            )}
          </Rows>
          {remainingCount > 0 && <p>{t.moreFollow({ count: remainingCount })}</p>}
        </>
      )}
    </WhenLoaded>
  );
}
