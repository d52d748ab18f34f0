/** The month's work in order, and how far each step is. */

import type { VNode } from "preact";
import type { BankStatement, BillingSettings, ChargeRun } from "../api/api.ts";
import { useApi } from "../api/hooks.ts";
import { today } from "../invoices/fields.tsx";
import { day, money } from "../language/format.ts";
import { type Figures, findWaitingSteps, sumOverdue } from "../overview/figures.ts";
import { t as toDo } from "../overview/words.ts";
import { useBuilding } from "../shell/person.ts";
import { Loaded } from "../ui/loaded.tsx";
import { Badge, Row, Rows } from "../ui/page.tsx";
import { findLatestPeriod, periodName } from "./calendar.ts";
import { Frame } from "./frame.tsx";
import { t as linking } from "./payers/link-words.ts";
import { DueLetters, WaitingReminders } from "./payers/reminders.tsx";
import { SplitNotice } from "./payers/split-accounts.tsx";
import { t as fields } from "./settings/words.ts";
import { steps, t } from "./words.ts";

export default function Month(): VNode {
  return <Frame>{(settings) => <Steps settings={settings} />}</Frame>;
}

function Steps({ settings }: { settings: BillingSettings }): VNode {
  const { id } = useBuilding();
  const path = { id };
  const overview = useApi("/overview", { query: { buildingIds: [id] } });
  const runs = useApi("/buildings/{id}/charge-runs", { path });
  const statements = useApi("/buildings/{id}/statements", { path });
  const links = useApi("/buildings/{id}/payer-links", { path }).data?.items ?? [];
  const corrections =
    useApi("/buildings/{id}/fee-corrections", { path }).data?.corrections ?? [];
  const failedPayouts = overview.data?.items[0]?.money?.failedPayouts ?? 0;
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
      <SplitNotice />
      <WaitingReminders buildingId={id} />
      <DueLetters />
      {failedPayouts > 0 && (
        <p class="alert alert-warning">
          <a class="alert-link" href="/app/money/providers">
            {toDo.payoutsFailed({ count: failedPayouts })}
          </a>
        </p>
      )}
      {corrections.length > 0 && (
        <p class="alert alert-warning">
          <a class="alert-link" href="/app/money/fees">
            {t.toCorrect}
          </a>
        </p>
      )}
      <Loaded from={overview}>
        {({ items: [figures] }) => (
          <Loaded from={runs}>
            {(made) => (
              <Loaded from={statements}>
                {(read) =>
                  figures?.money ? (
                    <StepRows
                      figures={figures.money}
                      runs={made.items}
                      statements={read.items}
                      settings={settings}
                    />
                  ) : (
                    <p>{t.unknown}</p>
                  )
                }
              </Loaded>
            )}
          </Loaded>
        )}
      </Loaded>
    </>
  );
}

type Money = NonNullable<Figures["money"]>;

function describeFees({ uncharged: [next] }: Money, runs: readonly ChargeRun[]): string {
  const drafts = runs.reduce((sum, run) => sum + run.drafts, 0);
  if (drafts > 0) return t.drafts({ count: drafts });
  if (next) return t.uncharged({ name: next.name, period: periodName(next.period) });
  const last = findLatestPeriod(
    runs
      .filter(({ imported, issued, credited }) => !imported && issued > credited)
      .map(({ period }) => period),
  );
  return last ? t.lastCharged({ period: periodName(last) }) : t.neverCharged;
}

function describeArrears(
  { currencies }: Money,
  { reminderDays }: BillingSettings,
): string {
  const sums = currencies
    .filter((one) => sumOverdue(one) > 0)
    .map((one) => money(sumOverdue(one), one.currency));
  const text = sums.length > 0 ? t.overdue({ sum: sums.join(", ") }) : t.noneOverdue;
  return reminderDays.length > 0 ? text : `${text} ${t.noReminders}`;
}

function StepRows(props: {
  figures: Money;
  runs: readonly ChargeRun[];
  statements: readonly BankStatement[];
  settings: BillingSettings;
}): VNode {
  const { figures, runs, statements, settings } = props;
  const { timeZone } = useBuilding();
  const { openTransfers, closedUntil } = figures;
  const waiting = findWaitingSteps(figures, today(timeZone));
  const last = statements.find(({ withdrawal }) => !withdrawal);
  const rows = [
    ["fees", describeFees(figures, runs)],
    ["bank", last ? t.lastRead({ day: day(last.createdAt, timeZone) }) : t.neverRead],
    ["transfers", openTransfers > 0 ? t.waiting({ count: openTransfers }) : t.noneWaits],
    ["payers", describeArrears(figures, settings)],
    ["books", closedUntil ? t.closedUntil({ day: day(closedUntil) }) : t.neverClosed],
  ] as const;
  return (
    <Rows>
      {rows.map(([name, text], at) => (
        <Row
          key={name}
          title={`${at + 1}. ${steps[name]}`}
          href={`/app/money/${name}`}
          aside={waiting[name] && <Badge tone="warning">{t.toDo}</Badge>}
        >
          {text}
        </Row>
      ))}
    </Rows>
  );
}
