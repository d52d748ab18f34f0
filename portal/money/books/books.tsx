/** Closing the month, and the journal for the accountant. */
import type { VNode } from "preact";
import { useLocation } from "preact-iso/router";
import { download } from "../../api/api.ts";
import { useList } from "../../api/hooks.ts";
import { today } from "../../invoices/fields.tsx";
import { day } from "../../language/format.ts";
import { useBuilding } from "../../shell/person.ts";
import { ActionButton } from "../../ui/button.tsx";
import { Field } from "../../ui/fields.tsx";
import { Form } from "../../ui/form.tsx";
import { Listed } from "../../ui/loaded.tsx";
import { Card, Heading, Row, Rows } from "../../ui/page.tsx";
import { endOfLastMonth, firstOfMonth } from "../calendar.ts";
import { Frame } from "../frame.tsx";
import { t as all } from "../words.ts";
import { Close } from "./close.tsx";
import { Misdated } from "./misdated.tsx";
import { explain, t } from "./words.ts";

/** The first closed period has no first day. */
const BEGINNING = "1970-01-01";

export default function Books(): VNode {
  return <Frame>{() => <Periods />}</Frame>;
}

function Periods(): VNode {
  const { id, timeZone } = useBuilding();
  const path = { id };
  const { route } = useLocation();
  const periods = useList("/buildings/{id}/periods", { path });
  const monthEnd = endOfLastMonth(today(timeZone));
  const journal = (from: string | null, to: string): Promise<void> =>
    download(
      `${["journal", from, to].filter(Boolean).join("_")}.csv`,
      "get",
      "/buildings/{id}/journal.csv",
      {
        path,
        query: { from: from ?? BEGINNING, to },
      },
    );
  return (
    <>
      <Heading text={t.closed}>
        {periods.data && <Close after={periods.data[0]?.until} />}
      </Heading>
      <Listed from={periods} empty={all.neverClosed}>
        {(items) => (
          <Rows>
            {items.map(({ id, from, until, warnings }) => (
              <Row
                key={id}
                title={
                  from
                    ? `${day(from)} – ${day(until)}`
                    : all.closedUntil({ day: day(until) })
                }
                aside={
                  <ActionButton
                    class="btn-sm"
                    explain={explain}
                    onClick={() => journal(from, until)}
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
      </Listed>
      <Misdated of={periods.data} />
      <Card title={t.anyDays}>
        <Form
          submit={t.export}
          kind="secondary"
          explain={explain}
          onSubmit={({ text }) => journal(text("from"), text("to"))}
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
