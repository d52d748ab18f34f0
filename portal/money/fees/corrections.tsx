/** Invoices whose days turned out to be somebody else's, or to cost another amount. */
import type { VNode } from "preact";
import { api } from "../../api/api.ts";
import { useAll, useApi } from "../../api/hooks.ts";
import { day, money } from "../../language/format.ts";
import { useBuilding } from "../../shell/person.ts";
import { DialogButton } from "../../ui/dialog.tsx";
import { Loaded } from "../../ui/loaded.tsx";
import { Heading, Row, Rows } from "../../ui/page.tsx";
import { tell } from "../../ui/toast.tsx";
import { SplitNotice } from "../payers/split-accounts.tsx";
import { type Correction, NoteQuestions, toNoteAnswers } from "./note-questions.tsx";
import { explain, t } from "./words.ts";

type Charge = Correction["charged"];
type Days = Pick<Charge, "from" | "to">;

const DAY_MS = 86_400_000;

/** Warns of days that are credited and charged to nobody, as when the next owner is not entered yet. */
function Unowed({ of, currency }: { of: Correction[]; currency: string }): VNode | null {
  const { data: flats = [] } = useAll("/buildings/{id}/units", {
    path: { id: useBuilding().id },
  });
  const countDays = ({ from, to }: Days): number =>
    (Date.parse(to) - Date.parse(from)) / DAY_MS + 1;
  const sumDays = (spans: Days[]): number =>
    spans.reduce((days, one) => days + countDays(one), 0);
  const unowed = of
    .filter(({ charged }) =>
      flats.some(({ id, lastDay }) => id === charged.unitId && !lastDay),
    )
    .filter(({ charged, credited }) => credited < charged.amount)
    .reduce((sum, { charged, recharges, removedDays = [charged] }) => {
      // The payer's own days have no new invoice if a credit note covers them, so only the removed days count.
      const taken = recharges.filter((one) =>
        removedDays.some(({ from, to }) => one.from >= from && one.to <= to),
      );
      const days = sumDays(removedDays) - sumDays(taken);
      return sum + Math.round((charged.amount * days) / countDays(charged));
    }, 0);
  if (unowed === 0) return null;
  return <p class="alert alert-warning">{t.unowed({ sum: money(unowed, currency) })}</p>;
}

function ByHand({ of, currency }: { of: Correction[]; currency: string }): VNode | null {
  const found = new Map(
    of.flatMap(({ byHand = [] }) => byHand.map((one) => [one.id, one])),
  );
  if (found.size === 0) return null;
  return (
    <div class="alert alert-warning">
      {t.byHand}
      <ul class="mb-0">
        {[...found.values()].map(({ id, number, name, text, amount }) => (
          <li key={id}>
            <a class="alert-link" href={`/app/invoices/${id}`}>
              {number}
            </a>
            {` · ${name} · ${text} · ${money(amount, currency)}`}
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
  const found = useApi("/buildings/{id}/fee-corrections", { path, query: { runId } });
  const told = ({ name, from, to, amount }: Charge): string =>
    [name, `${day(from)} – ${day(to)}`, money(amount, currency)]
      .filter(Boolean)
      .join(" · ");
  if (!found.error && !found.data?.corrections.length && !found.data?.unpriced)
    return null;
  return (
    <Loaded from={found} explain={explain}>
      {({ corrections, left, unpriced = [] }) => (
        <>
          <Heading text={t.corrections}>
            {corrections.length > 0 && (
              <DialogButton
                title={t.correct}
                opener="primary"
                explain={explain}
                onSubmit={async ({ text }) => {
                  // Only those that the manager has seen.
                  const invoiceIds = corrections.map(({ invoiceId }) => invoiceId);
                  await api.post("/buildings/{id}/fee-corrections", {
                    path,
                    body: {
                      invoiceIds,
                      runId,
                      ...toNoteAnswers(corrections, currency, text),
                    },
                  });
                  tell(t.corrected);
                }}
              >
                <p>{t.correctHelp}</p>
                <Unowed of={corrections} currency={currency} />
                {corrections.map(
                  (one) =>
                    one.notes && (
                      <NoteQuestions
                        key={one.invoiceId}
                        of={one}
                        currency={currency}
                        runId={runId}
                      />
                    ),
                )}
                <ByHand of={corrections} currency={currency} />
              </DialogButton>
            )}
          </Heading>
          <SplitNotice />
          <ByHand of={corrections} currency={currency} />
          {unpriced.map(({ id, code, message }) => (
            <p key={id} class="alert alert-warning">
              <a class="alert-link" href={`/app/money/runs/${id}`}>
                {t.unpriced}
              </a>{" "}
              {explain[code as keyof typeof explain] ?? message}
            </p>
          ))}
          <Rows>
            {corrections.map(({ invoiceId, number, charged, credited, recharges }) => (
              <Row
                key={invoiceId}
                title={[charged.unitName, number].filter(Boolean).join(" · ")}
                href={`/app/invoices/${invoiceId}`}
              >
                <div>
                  {t.charged}: {told(charged)}
                  {credited > 0 &&
                    ` · ${t.creditedAlready({ sum: money(credited, currency) })}`}
                </div>
                {recharges.map((one) => (
                  <div key={one.from}>
                    {t.instead}: {told(one)}
                  </div>
                ))}
              </Row>
            ))}
          </Rows>
          {left > 0 && <p>{t.moreFollow({ count: left })}</p>}
        </>
      )}
    </Loaded>
  );
}
