/** The overview's charts of the last weeks: tickets, and the use of the bookable rooms. */
import type { VNode } from "preact";
import { formatDayParts, formatTimeAgo } from "../language/format.ts";
import { formatPeriod, type Period } from "../language/format-period.ts";
import { dateLocale, locale } from "../language/language.ts";
import { inBuilding } from "../shell/address.ts";
import { useBuildingNames, useScope } from "../shell/scope.tsx";
import { categories } from "../tickets/terms.tsx";
import { Card, Heading } from "../ui/page.tsx";
import { BarChart } from "./bar-chart.tsx";
import { type Figures, sum } from "./figures.ts";
import { t } from "./words.ts";

const MAX_OVERDUE_TICKETS = 5;

function formatHours(hours: number): string {
  const [value, unit] =
    hours < 1
      ? [Math.ceil(hours * 60), "minute"]
      : hours < 48
        ? [hours, "hour"]
        : [hours / 24, "day"];
  return value.toLocaleString(locale(), {
    style: "unit",
    unit,
    unitDisplay: "long",
    maximumFractionDigits: 1,
  });
}

/**
 * Formats a fraction as a percentage. It rounds to significant digits, so that a rarely used room shows 0.3 % rather
 * than 0 %.
 */
const formatShare = (share: number): string =>
  share.toLocaleString(locale(), {
    style: "percent",
    maximumSignificantDigits: share < 0.1 ? 1 : 2,
  });

export function Activity({ figures }: { figures: Figures[] }): VNode | null {
  const nameBuilding = useBuildingNames();
  const appendBuildingName = (name: string, id: string): string =>
    figures.length > 1 ? `${name}, ${nameBuilding(id)}` : name;
  const weeks = figures[0]?.activity?.weeks ?? [];
  const [from, to] = [weeks[0]?.from, weeks.at(-1)?.to];
  if (!from || !to) return null;
  const period = `${from}/${to}`;
  const tickets = figures.flatMap(({ activity }) => activity?.tickets ?? []);
  const overdue = figures
    .flatMap(({ activity, buildingId }) =>
      (activity?.overdue ?? []).map((ticket) => ({ ...ticket, buildingId })),
    )
    .sort((a, b) => a.dueAt.localeCompare(b.dueAt));
  const rooms = figures.flatMap(({ activity, buildingId }) =>
    (activity?.rooms ?? []).map(({ resourceId, name, bookings, share }) => ({
      name: appendBuildingName(name, buildingId),
      href: inBuilding(buildingId, `/app/bookings?room=${resourceId}&period=${period}`),
      value: share ?? 0,
      text: t.roomUse({ bookings }) + (share ? ` · ${formatShare(share)}` : ""),
    })),
  );
  return (
    <>
      <Heading text={t.lastWeeks({ count: weeks.length })}>
        <span class="text-body-secondary">
          {formatPeriod({ from, to }, dateLocale())}
        </span>
      </Heading>
      <div class="chart-columns">
        {overdue.length > 0 && (
          <Card title={t.longestOverdue}>
            {overdue
              .slice(0, MAX_OVERDUE_TICKETS)
              .map(({ id, title, unitName, dueAt, buildingId }) => (
                <a
                  key={id}
                  class="figure-row"
                  href={inBuilding(buildingId, `/app/tickets/${id}`)}
                >
                  <span>
                    {title}{" "}
                    <small class="d-block text-body-secondary">
                      {appendBuildingName(unitName, buildingId)}
                    </small>
                  </span>
                  <small class="text-danger-emphasis">
                    {t.dueAgo({ when: formatTimeAgo(dueAt) })}
                  </small>
                </a>
              ))}
          </Card>
        )}
        {tickets.length === figures.length && (
          <TicketCharts ticketStats={tickets} weeks={weeks} period={period} />
        )}
        <Ranking
          title={t.roomsUsed}
          rows={rooms}
          fullBarValue={1}
          note={t.shareOfHours}
        />
      </div>
    </>
  );
}

function TicketCharts({
  ticketStats,
  weeks,
  period,
}: {
  ticketStats: NonNullable<NonNullable<Figures["activity"]>["tickets"]>[];
  weeks: Period[];
  period: string;
}): VNode {
  const { link } = useScope();
  const resolvedCount = sum(ticketStats, (stats) => stats.resolved);
  if (!ticketStats.some(({ opened, ended }) => [...opened, ...ended].some(Boolean)))
    return (
      <Card title={t.ticketsByWeek}>
        <p class="text-body-secondary">{t.noTickets}</p>
        <a href="/app/desk/new">{t.recordTicket}</a>
      </Card>
    );
  return (
    <>
      <BarChart
        title={t.ticketsByWeek}
        unit={t.ticketsPerWeek}
        heading={t.week}
        series={[
          { name: t.opened, color: "--bs-gray-500" },
          { name: t.ended, color: "--accent" },
        ]}
        groups={weeks.map(({ from, to }, weekIndex) => ({
          name: formatPeriod({ from, to }, dateLocale()),
          tick: formatDayParts(from, { day: "numeric", month: "numeric" }),
          hrefs: ["created", "ended"].map((filter) =>
            link("/app/desk", { status: "all", [filter]: `${from}/${to}` }),
          ),
          amounts: [
            sum(ticketStats, ({ opened }) => opened[weekIndex] ?? 0),
            sum(ticketStats, ({ ended }) => ended[weekIndex] ?? 0),
          ],
        }))}
      />
      <Card title={t.timeToResolve}>
        {resolvedCount === 0 ? (
          <p class="text-body-secondary mb-0">{t.noneResolved}</p>
        ) : (
          <a
            class="text-decoration-none"
            href={link("/app/desk", { status: "resolved,closed", ended: period })}
          >
            <span class="d-block fs-2 fw-semibold">
              {formatHours(
                sum(ticketStats, (stats) => stats.minutesToResolve) / 60 / resolvedCount,
              )}
            </span>{" "}
            <span class="text-body-secondary">{t.average({ count: resolvedCount })}</span>
          </a>
        )}
      </Card>
      <Ranking
        title={t.categories}
        note={t.ticketCount}
        rows={Object.entries(categories)
          .map(([category, name]) => ({
            name,
            href: link("/app/desk", { status: "all", category, created: period }),
            value: sum(ticketStats, ({ byCategory }) => byCategory[category] ?? 0),
          }))
          .filter(({ value }) => value > 0)}
      />
    </>
  );
}

/** Shows the rows as horizontal bars, sorted by value with the largest first. */
function Ranking(props: {
  title: string;
  note?: string;
  /** The value that fills a bar's whole width. The default is the largest value in `rows`. */
  fullBarValue?: number;
  rows: { name: string; href: string; value: number; text?: string }[];
}): VNode | null {
  if (props.rows.length === 0) return null;
  const rows = props.rows.toSorted(
    (a, b) => b.value - a.value || a.name.localeCompare(b.name),
  );
  return (
    <Card title={props.title}>
      {props.note && <p class="small text-body-secondary mb-1">{props.note}</p>}
      {rows.map(({ name, href, value, text = value.toLocaleString(locale()) }) => (
        <a key={href} class="figure-row" href={href}>
          <span>{name}</span> <small>{text}</small>
          <span
            class="figure-bar"
            style={{
              width: `${(100 * value) / (props.fullBarValue ?? rows[0]?.value ?? 1)}%`,
            }}
          />
        </a>
      ))}
    </Card>
  );
}
