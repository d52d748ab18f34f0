/** The page on which a manager closes the books for a month, and exports the journal for the accountant. */
import type { VNode } from "preact";
import { useLocation } from "preact-iso/router";
import { download } from "../../api/api.ts";
import { useApi, useList } from "../../api/hooks.ts";
import { formatDay } from "../../language/format.ts";
import { getToday } from "../../language/period.ts";
import { useBuilding } from "../../shell/person.ts";
import { ActionButton } from "../../ui/button.tsx";
import { Field } from "../../ui/fields.tsx";
import { Form } from "../../ui/form.tsx";
import { PagedList } from "../../ui/loaded.tsx";
import { Card, Heading, Row, Rows } from "../../ui/page.tsx";
import { endOfLastMonth, firstOfMonth } from "../calendar.ts";
import { MoneyPage } from "../money-page.tsx";
import { t as moneyTexts } from "../words.ts";
import { CloseBooksButton } from "./close.tsx";
import { MisdatedReversals } from "./misdated.tsx";
import { listLines, OutstandingLines } from "./outstanding.tsx";
import { explain, t } from "./words.ts";

/** The start date for exporting the first closed period, which has no first day of its own. */
const EARLIEST_DAY = "1970-01-01";

export default function Books(): VNode {
  return <MoneyPage>{() => <Periods />}</MoneyPage>;
}

function Reconciliation(): VNode | null {
  const { id, timeZone } = useBuilding();
  const { data } = useApi("/buildings/{id}/period-check", {
    path: { id },
    query: { until: getToday(timeZone) },
  });
  const lines = data ? listLines(data) : [];
  if (lines.length === 0) return null;
  return (
    <Card title={t.reconciliation}>
      <p class="text-body-secondary">{t.reconciliationHelp}</p>
      <OutstandingLines lines={lines} />
    </Card>
  );
}

function Periods(): VNode {
  const { id, timeZone } = useBuilding();
  const path = { id };
  const { route } = useLocation();
  const periods = useList("/buildings/{id}/periods", { path });
  const monthEnd = endOfLastMonth(getToday(timeZone));
  const downloadJournal = (from: string | null, to: string): Promise<void> =>
    download(
      `${["journal", from, to].filter(Boolean).join("_")}.csv`,
      "get",
      "/buildings/{id}/journal.csv",
      {
        path,
        query: { from: from ?? EARLIEST_DAY, to },
      },
    );
  return (
    <>
      <Heading text={t.closed}>
        {periods.data && <CloseBooksButton closedUntil={periods.data[0]?.until} />}
      </Heading>
      <PagedList query={periods} empty={moneyTexts.neverClosed}>
        {(items) => (
          <Rows>
            {items.map(({ id, from, until, warnings }) => (
              <Row
                key={id}
                title={
                  from
                    ? `${formatDay(from)} – ${formatDay(until)}`
                    : moneyTexts.closedUntil({ day: formatDay(until) })
                }
                aside={
                  <ActionButton
                    class="btn-sm"
                    explain={explain}
                    onClick={() => downloadJournal(from, until)}
                  >
                    {t.journal}
                  </ActionButton>
                }
              >
                {warnings?.length ? t.closedAnyway : null}
              </Row>
            ))}
          </Rows>
        )}
      </PagedList>
      <MisdatedReversals periods={periods.data} />
      <Reconciliation />
      <Card title={t.anyDays}>
        <Form
          submit={t.export}
          kind="secondary"
          explain={explain}
          onSubmit={({ text }) => downloadJournal(text("from"), text("to"))}
        >
          <div class="row row-cols-1 row-cols-sm-2 gx-3">
            <Field
              name="from"
              label={t.from}
              type="date"
              initial={firstOfMonth(monthEnd)}
            />
            <Field name="to" label={t.to} type="date" initial={monthEnd} />
          </div>
        </Form>
      </Card>
      <Card title={t.debtors}>
        <Form
          submit={t.showDebtors}
          kind="secondary"
          onSubmit={({ text }) => route(`/app/money/debtors?date=${text("date")}`)}
        >
          <Field name="date" label={t.debtorsDay} type="date" initial={monthEnd} />
        </Form>
      </Card>
    </>
  );
}
