/** The start page of the money section. It lists a manager's monthly tasks in order, each with its progress. */

import type { VNode } from "preact";
import type { BankStatement, BillingSettings, ChargeRun } from "../api/api.ts";
import { useApi } from "../api/hooks.ts";
import { formatDay, formatMoney } from "../language/format.ts";
import { getToday } from "../language/period.ts";
import {
  type Figures,
  findWaitingSteps,
  listProviderTasks,
  sumOverdue,
} from "../overview/figures.ts";
import { FailedRefunds } from "../payments/failed-refunds.tsx";
import { useBuilding } from "../shell/person.ts";
import { WhenLoaded } from "../ui/loaded.tsx";
import { Badge, Row, Rows } from "../ui/page.tsx";
import { findLatestPeriod, formatPeriodName } from "./calendar.ts";
import { MoneyPage } from "./money-page.tsx";
import { t as linkTexts } from "./payers/link-words.ts";
import { DueLetters, WaitingReminders } from "./payers/reminders.tsx";
import { SplitAccountsNotice } from "./payers/split-accounts.tsx";
import { t as settingTexts } from "./settings/words.ts";
import { steps, t } from "./words.ts";

export default function Month(): VNode {
  return <MoneyPage>{(settings) => <Steps settings={settings} />}</MoneyPage>;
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
  const missingSettings = (["ownerName", "country", "iban", "currency"] as const).filter(
    (name) => !settings[name],
  );
  return (
    <>
      {missingSettings.length > 0 && (
        <div class="alert alert-warning">
          <p>
            {t.missing({
              names: missingSettings.map((name) => settingTexts[name]).join(", "),
            })}
          </p>
          <a class="btn btn-primary" href="/app/money/settings">
            {t.toSettings}
          </a>
        </div>
      )}
      {links.length > 0 && (
        <p class="alert alert-warning">
          <a class="alert-link" href="/app/money/payers">
            {linkTexts.toCheck({ count: links.length })}
          </a>
        </p>
      )}
      <FailedRefunds buildingId={id} />
      <SplitAccountsNotice />
      <WaitingReminders buildingId={id} />
      <DueLetters />
      {corrections.length > 0 && (
        <p class="alert alert-warning">
          <a class="alert-link" href="/app/money/fees">
            {t.toCorrect}
          </a>
        </p>
      )}
      <WhenLoaded query={overview}>
        {({ items: [figures] }) => (
          <WhenLoaded query={runs}>
            {(runPage) => (
              <WhenLoaded query={statements}>
                {(statementPage) =>
                  figures?.money ? (
                    <StepRows
                      figures={figures.money}
                      runs={runPage.items}
                      statements={statementPage.items}
                      settings={settings}
                    />
                  ) : (
                    <p>{t.unknown}</p>
                  )
                }
              </WhenLoaded>
            )}
          </WhenLoaded>
        )}
      </WhenLoaded>
    </>
  );
}

type MoneyFigures = NonNullable<Figures["money"]>;

function describeFees(
  { uncharged: [next] }: MoneyFigures,
  runs: readonly ChargeRun[],
): string {
  const drafts = runs.reduce((sum, run) => sum + run.drafts, 0);
  if (drafts > 0) return t.drafts({ count: drafts });
  if (next)
    return t.uncharged({ name: next.name, period: formatPeriodName(next.period) });
  const lastPeriod = findLatestPeriod(
    runs
      .filter(({ imported, issued, credited }) => !imported && issued > credited)
      .map(({ period }) => period),
  );
  return lastPeriod
    ? t.lastCharged({ period: formatPeriodName(lastPeriod) })
    : t.neverCharged;
}

function describeArrears(
  { currencies }: MoneyFigures,
  { reminderDays }: BillingSettings,
): string {
  const sums = currencies
    .filter((totals) => sumOverdue(totals) > 0)
    .map((totals) => formatMoney(sumOverdue(totals), totals.currency));
  const text = sums.length > 0 ? t.overdue({ sum: sums.join(", ") }) : t.noneOverdue;
  return reminderDays.length > 0 ? text : `${text} ${t.noReminders}`;
}

function StepRows(props: {
  figures: MoneyFigures;
  runs: readonly ChargeRun[];
  statements: readonly BankStatement[];
  settings: BillingSettings;
}): VNode {
  const { figures, runs, statements, settings } = props;
  const { timeZone } = useBuilding();
  const { openTransfers, closedUntil } = figures;
  const waitingSteps = findWaitingSteps(figures, getToday(timeZone));
  const lastStatement = statements.find(({ withdrawal }) => !withdrawal);
  const rows = [
    ["fees", describeFees(figures, runs)],
    [
      "bank",
      lastStatement
        ? t.lastRead({ day: formatDay(lastStatement.createdAt, timeZone) })
        : t.neverRead,
    ],
    ["transfers", openTransfers > 0 ? t.waiting({ count: openTransfers }) : t.noneWaits],
    ["payers", describeArrears(figures, settings)],
    ...(waitingSteps.providers
      ? [["providers", listProviderTasks(figures).join(" · ")] as const]
      : []),
    [
      "books",
      closedUntil ? t.closedUntil({ day: formatDay(closedUntil) }) : t.neverClosed,
    ],
  ] as const;
  return (
    <Rows>
      {rows.map(([name, text], index) => (
        <Row
          key={name}
          title={`${index + 1}. ${steps[name]}`}
          href={`/app/money/${name}`}
          aside={waitingSteps[name] && <Badge tone="warning">{t.toDo}</Badge>}
        >
          {text}
        </Row>
      ))}
    </Rows>
  );
}
