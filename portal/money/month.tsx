/** The month's work in order, and how far each step is. */

import type { VNode } from "preact";
import type { BillingSettings } from "../api/api.ts";
import { type Loadable, useApi } from "../api/hooks.ts";
import { today } from "../invoices/fields.tsx";
import { day, money } from "../language/format.ts";
import { useBuilding } from "../shell/person.ts";
import { Spinner } from "../ui/button.tsx";
import { Badge, Row, Rows } from "../ui/page.tsx";
import { endOfLastMonth, findLatestPeriod, periodName } from "./calendar.ts";
import { Frame } from "./frame.tsx";
import { t as linking } from "./payers/link-words.ts";
import { DueLetters, WaitingReminders } from "./payers/reminders.tsx";
import { t as fields } from "./settings/words.ts";
import { steps, t } from "./words.ts";

const COUNTED = 100;

export default function Month(): VNode {
  return <Frame>{(settings) => <Steps settings={settings} />}</Frame>;
}

function Steps({ settings }: { settings: BillingSettings }): VNode {
  const { id, timeZone } = useBuilding();
  const path = { id };
  const latest = { path, query: { limit: 1 } };
  const runs = useApi("/buildings/{id}/charge-runs", { path });
  const statements = useApi("/buildings/{id}/statements", { path });
  const transfers = useApi("/buildings/{id}/transfers", {
    path,
    query: { status: "open", direction: "both", limit: COUNTED },
  });
  const debtors = useApi("/buildings/{id}/debtors", { path });
  const periods = useApi("/buildings/{id}/periods", latest);
  const links = useApi("/buildings/{id}/payer-links", { path }).data?.items ?? [];
  const corrections =
    useApi("/buildings/{id}/fee-corrections", { path }).data?.corrections ?? [];
  const missing = (["ownerName", "country", "iban", "currency"] as const).filter(
    (name) => !settings[name],
  );
  return (
    <>
      {missing.length > 0 && (
        <div class="alert alert-warning">
          <p>{t.missing({ names: missing.map((name) => fields[name]).join(", ") })}</p>
          <a class="btn btn-primary" href="/app/money/settings">
            {t.toSettings}
          </a>
        </div>
      )}
      {links.length > 0 && (
        <p class="alert alert-warning">
          <a class="alert-link" href="/app/money/payers">
            {linking.toCheck({ count: links.length })}
          </a>
        </p>
      )}
      <WaitingReminders buildingId={id} />
      <DueLetters />
      <Rows>
        <Step name="fees" from={runs}>
          {({ items }) => {
            const drafts = items.reduce((sum, run) => sum + run.drafts, 0);
            if (drafts > 0) return [t.drafts({ count: drafts }), true];
            if (corrections.length > 0) return [t.toCorrect, true];
            const last = findLatestPeriod(
              items
                .filter(
                  ({ imported, issued, credited }) => !imported && issued > credited,
                )
                .map(({ period }) => period),
            );
            return [last ? t.lastCharged({ period: periodName(last) }) : t.neverCharged];
          }}
        </Step>
        <Step name="bank" from={statements}>
          {({ items }) => {
            const last = items.find(({ withdrawal }) => !withdrawal);
            return [
              last ? t.lastRead({ day: day(last.createdAt, timeZone) }) : t.neverRead,
              items.some(({ uploadAgain }) => uploadAgain),
            ];
          }}
        </Step>
        <Step name="transfers" from={transfers}>
          {({ items, nextCursor }) =>
            items.length > 0
              ? [t.waiting({ count: `${items.length}${nextCursor ? "+" : ""}` }), true]
              : [t.noneWaits]
          }
        </Step>
        <Step name="payers" from={debtors}>
          {({ totals }) => {
            const sums = totals
              .filter(({ overdue }) => overdue > 0)
              .map(({ overdue, currency }) => money(overdue, currency));
            const text =
              sums.length > 0 ? t.overdue({ sum: sums.join(", ") }) : t.noneOverdue;
            return [
              settings.reminderDays.length > 0 ? text : `${text} ${t.noReminders}`,
              sums.length > 0,
            ];
          }}
        </Step>
        <Step name="books" from={periods}>
          {({ items: [last] }) =>
            last
              ? [
                  t.closedUntil({ day: day(last.until) }),
                  last.until < endOfLastMonth(today(timeZone)),
                ]
              : [t.neverClosed]
          }
        </Step>
      </Rows>
    </>
  );
}

function Step<T>(props: {
  name: keyof typeof steps;
  from: Loadable<T>;
  children: (data: T) => [text: string, needsAction?: boolean];
}): VNode {
  const {
    name,
    from: { data, error },
  } = props;
  const [text, needsAction] = data === undefined ? [] : props.children(data);
  return (
    <Row
      title={`${Object.keys(steps).indexOf(name) + 1}. ${steps[name]}`}
      href={`/app/money/${name}`}
      aside={needsAction && <Badge tone="warning">{t.toDo}</Badge>}
    >
      {text ??
        (error ? (
          t.unknown
        ) : (
          <span aria-busy="true">
            <Spinner />
          </span>
        ))}
    </Row>
  );
}
