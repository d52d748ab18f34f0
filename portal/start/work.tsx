/** What needs action by staff, managers and providers. */

import type { VNode } from "preact";
import type { Start } from "../api/api.ts";
import { useApi } from "../api/hooks.ts";
import { getToday } from "../invoices/fields.tsx";
import { formatPeriodName } from "../money/calendar.ts";
import { type Figures, findNextToCharge, findWaitingSteps } from "../overview/figures.ts";
import { t as overview } from "../overview/words.ts";
import { inBuilding } from "../shell/address.ts";
import { manages, usePerson, worksIn } from "../shell/person.ts";
import { TicketRows } from "../tickets/rows.tsx";
import { Empty } from "../ui/loaded.tsx";
import { Badge, Row, Rows } from "../ui/page.tsx";
import { Awaiting } from "./awaiting.tsx";
import { Section } from "./section.tsx";
import { kinds, t } from "./words.ts";

export { Dangers } from "./dangers.tsx";

type Entry = Start["work"][number];

const PATHS: Readonly<Record<Entry["kind"], string>> = {
  urgent_tickets: "/desk?everywhere=1&priority=urgent",
  overdue_tickets: "/desk?everywhere=1&overdue=1&sort=due",
  unassigned_tickets: "/desk?everywhere=1&assignee=none",
  claims: "/people",
  moderation_cases: "/moderation",
  bookings: "/bookings?status=pending_approval",
  transfers: "/money/transfers",
  requests: "/quotes",
  jobs: "/jobs",
};
const MOST_BUILDINGS = 12;
const MOST_ASSIGNED = 8;
const PRESSING: readonly Entry["kind"][] = ["urgent_tickets", "overdue_tickets"];
/** A provider's two lists are offered even if they are empty. */
const OF_PROVIDER = ["requests", "jobs"] as const;

interface Task {
  title: string;
  /** Below /app. */
  path: string;
  buildingId: string | null;
  count?: string;
  isPressing?: boolean;
}

const toTask = ({ kind, buildingId, count, isMore }: Entry): Task => ({
  title: kinds[kind],
  path: PATHS[kind],
  buildingId,
  count: `${count}${isMore ? "+" : ""}`,
  isPressing: PRESSING.includes(kind),
});

/** The steps of the month that wait in one building. Transfers are among the entries of `/start`. */
function listMoneyTasks(figures: Figures, timeZone: string | undefined): Task[] {
  const { money, buildingId } = figures;
  if (!money) return [];
  const fees = findNextToCharge(figures).map(({ planId, name, period }) => ({
    title: t.charge({ name, period: formatPeriodName(period) }),
    path: `/money/plans/${planId}?period=${period}`,
  }));
  const waiting = findWaitingSteps(money, getToday(timeZone));
  const steps = [
    ["fees", fees.length === 0 && overview.draftsWait],
    ["bank", overview.uploadAgain],
    ["providers", overview.payoutsFailed({ count: money.failedPayouts ?? 0 })],
    ["payers", overview.payersLate],
    ["books", overview.closeDue],
  ] as const;
  const others = steps.flatMap(([step, title]) =>
    waiting[step] && title ? { title, path: `/money/${step}` } : [],
  );
  return [...fees, ...others].map((task) => ({ ...task, buildingId }));
}

/** The one to-do list, which also holds what the person has to pay or answer privately. */
export function Work({
  of: { work, awaiting, incomplete },
}: {
  of: Start;
}): VNode | null {
  const { me, building, buildings, isManager, isProvider } = usePerson();
  const findBuilding = (id: string | null) =>
    buildings.find((candidate) => candidate.id === id);
  const managed = buildings.filter(({ id }) => manages(me, id));
  // An administrator may have hundreds.
  const buildingIds =
    managed.length <= MOST_BUILDINGS ? managed.map(({ id }) => id) : [building?.id ?? ""];
  const figures = useApi("/overview", { query: { buildingIds } }, { enabled: isManager })
    .data?.items;
  const replies = useApi(
    "/tickets/totals",
    { query: { awaitsReply: true } },
    { enabled: buildings.some(({ id }) => worksIn(me, id)) },
  ).data?.total;
  const idle =
    isProvider && !incomplete
      ? OF_PROVIDER.filter((kind) => !work.some((one) => one.kind === kind))
      : [];
  const tasks: Task[] = [
    ...work.filter(({ kind }) => PRESSING.includes(kind)).map(toTask),
    ...(replies
      ? [
          {
            title: t.replies,
            path: "/desk?everywhere=1&replied=1",
            buildingId: null,
            count: `${replies}`,
          },
        ]
      : []),
    ...work.filter(({ kind }) => !PRESSING.includes(kind)).map(toTask),
    ...idle.map((kind) => toTask({ kind, buildingId: null, count: 0, isMore: false })),
    ...(figures ?? []).flatMap((item) =>
      listMoneyTasks(item, findBuilding(item.buildingId)?.timeZone),
    ),
  ];
  const isEmpty = tasks.length + awaiting.length === 0;
  if (isEmpty && (incomplete || (isManager && !figures?.[0]?.money))) return null;
  return (
    <Section title={t.work}>
      {isEmpty ? (
        <Empty>{t.noWork}</Empty>
      ) : (
        <Rows>
          {tasks.map(({ title, path, buildingId, count, isPressing }) => (
            <Row
              key={`${path} ${buildingId}`}
              title={title}
              href={inBuilding(buildingId, `/app${path}`)}
              aside={
                count && (
                  <span class="fs-5">
                    <Badge tone={isPressing ? "danger" : undefined}>{count}</Badge>
                  </span>
                )
              }
            >
              {buildings.length > 1 && findBuilding(buildingId)?.name}
            </Row>
          ))}
          <Awaiting of={awaiting} />
        </Rows>
      )}
    </Section>
  );
}

/** The staff's own tickets in all their buildings, the next deadline first. A manager without any sees no empty list. */
export function Assigned(): VNode | null {
  const { me, buildings, isManager } = usePerson();
  const { data } = useApi("/tickets", {
    query: {
      assigneeId: me.id,
      status: ["open", "in_progress"],
      sort: "due",
      covers: "tiny",
      limit: MOST_ASSIGNED,
    },
  });
  if (!data || (isManager && data.items.length === 0)) return null;
  return (
    <Section title={t.assigned}>
      {data.items.length > 0 ? (
        <TicketRows
          of={data.items}
          describe={({ unitName, buildingName }) =>
            buildings.length > 1 ? `${unitName}, ${buildingName}` : unitName
          }
        />
      ) : (
        <Empty>{t.noneAssigned}</Empty>
      )}
      {data.nextCursor && (
        <a href={`/app/desk?everywhere=1&assignee=${me.id}&sort=due`}>{t.allAssigned}</a>
      )}
    </Section>
  );
}
