/** The start page's to-do lists for staff, managers and providers. */

import type { VNode } from "preact";
import type { Start } from "../api/api.ts";
import { useApi } from "../api/hooks.ts";
import { getToday } from "../language/period.ts";
import { formatPeriodName } from "../money/calendar.ts";
import {
  type Figures,
  findNextToCharge,
  findWaitingSteps,
  listProviderTasks,
} from "../overview/figures.ts";
import { t as overview } from "../overview/words.ts";
import { inBuilding } from "../shell/address.ts";
import { manages, usePerson, worksIn } from "../shell/person.ts";
import { EmptyState } from "../ui/loaded.tsx";
import { Badge, Row, Rows } from "../ui/page.tsx";
import { AwaitingRows } from "./awaiting.tsx";
import { Section } from "./section.tsx";
import { kinds, t } from "./words.ts";

export { Assigned } from "./assigned.tsx";
export { Dangers } from "./dangers.tsx";

type WorkEntry = Start["work"][number];

const PATHS: Readonly<Record<WorkEntry["kind"], string>> = {
  urgent_tickets: "/desk?everywhere=1&priority=urgent",
  overdue_tickets: "/desk?everywhere=1&overdue=1&sort=due",
  unassigned_tickets: "/desk?everywhere=1&assignee=none",
  claims: "/people",
  moderation_cases: "/moderation",
  bookings: "/bookings?status=pending_approval",
  transfers: "/money/transfers",
  disputes: "/jobs",
  requests: "/quotes",
  jobs: "/jobs",
};
const MAX_BUILDINGS = 12;
const URGENT_KINDS: readonly WorkEntry["kind"][] = ["urgent_tickets", "overdue_tickets"];
/** A provider's lists of requests and jobs. They are linked even when they are empty. */
const PROVIDER_KINDS = ["requests", "jobs"] as const;

interface Task {
  title: string;
  /** The URL of the task's view, without the prefix `/app`. */
  path: string;
  buildingId: string | null;
  count?: string;
  isUrgent?: boolean;
}

const toTask = ({ kind, buildingId, count, isMore }: WorkEntry): Task => ({
  title: kinds[kind],
  path: PATHS[kind],
  buildingId,
  count: `${count}${isMore ? "+" : ""}`,
  isUrgent: URGENT_KINDS.includes(kind),
});

/**
 * Returns the tasks of the monthly accounting routine that are due in one building. Unmatched bank transfers are left
 * out, because `/start` already reports them.
 */
function listMoneyTasks(figures: Figures, timeZone: string | undefined): Task[] {
  const { money, buildingId } = figures;
  if (!money) return [];
  const fees = findNextToCharge(figures).map(({ planId, name, period }) => ({
    title: t.charge({ name, period: formatPeriodName(period) }),
    path: `/money/plans/${planId}?period=${period}`,
  }));
  const waitingSteps = findWaitingSteps(money, getToday(timeZone));
  const steps = [
    ["fees", fees.length === 0 && overview.draftsWait],
    ["bank", overview.uploadAgain],
    ...listProviderTasks(money).map((title) => ["providers", title] as const),
    ["payers", overview.payersLate],
    ["books", overview.closeDue],
  ] as const;
  const otherTasks = steps.flatMap(([step, title]) =>
    waitingSteps[step] && title ? { title, path: `/money/${step}` } : [],
  );
  const { failedRefunds = 0, overpaidInvoices = 0 } = money;
  const refunds = [
    failedRefunds > 0 && {
      title: overview.refundsFailed({ count: failedRefunds }),
      path: "/money",
    },
    overpaidInvoices > 0 && {
      title: overview.invoicesOverpaid({ count: overpaidInvoices }),
      path: "/money/invoices?status=overpaid",
    },
  ].filter((task) => task !== false);
  return [...refunds, ...fees, ...otherTasks].map((task) => ({ ...task, buildingId }));
}

/**
 * The to-do list of a user who works in a building or as a provider. It also includes what the user has to pay or
 * answer privately.
 */
export function Work({
  start: { work, awaiting, incomplete },
}: {
  start: Start;
}): VNode | null {
  const { me, building, buildings, isManager, isProvider } = usePerson();
  const findBuilding = (id: string | null) =>
    buildings.find((candidate) => candidate.id === id);
  const managedBuildings = buildings.filter(({ id }) => manages(me, id));
  // An administrator may manage hundreds of buildings. With too many, load the figures of the current building only.
  const buildingIds =
    managedBuildings.length <= MAX_BUILDINGS
      ? managedBuildings.map(({ id }) => id)
      : [building?.id ?? ""];
  const figures = useApi("/overview", { query: { buildingIds } }, { enabled: isManager })
    .data?.items;
  const replyCount = useApi(
    "/tickets/totals",
    { query: { awaitsReply: true } },
    { enabled: buildings.some(({ id }) => worksIn(me, id)) },
  ).data?.total;
  const emptyProviderKinds =
    isProvider && !incomplete
      ? PROVIDER_KINDS.filter((kind) => !work.some((entry) => entry.kind === kind))
      : [];
  const tasks: Task[] = [
    ...work.filter(({ kind }) => URGENT_KINDS.includes(kind)).map(toTask),
    ...(replyCount
      ? [
          {
            title: t.replies,
            path: "/desk?everywhere=1&replied=1",
            buildingId: null,
            count: `${replyCount}`,
          },
        ]
      : []),
    ...work.filter(({ kind }) => !URGENT_KINDS.includes(kind)).map(toTask),
    ...emptyProviderKinds.map((kind) =>
      toTask({ kind, buildingId: null, count: 0, isMore: false }),
    ),
    ...(figures ?? []).flatMap((item) =>
      listMoneyTasks(item, findBuilding(item.buildingId)?.timeZone),
    ),
  ];
  const isEmpty = tasks.length + awaiting.length === 0;
  if (isEmpty && (incomplete || (isManager && !figures?.[0]?.money))) return null;
  return (
    <Section title={t.work}>
      {isEmpty ? (
        <EmptyState>{t.noWork}</EmptyState>
      ) : (
        <Rows>
          {tasks.map(({ title, path, buildingId, count, isUrgent }) => (
            <Row
              key={`${path} ${title} ${buildingId}`}
              title={title}
              href={inBuilding(buildingId, `/app${path}`)}
              aside={
                count && (
                  <span class="fs-5">
                    <Badge tone={isUrgent ? "danger" : undefined}>{count}</Badge>
                  </span>
                )
              }
            >
              {buildings.length > 1 && findBuilding(buildingId)?.name}
            </Row>
          ))}
          <AwaitingRows items={awaiting} />
        </Rows>
      )}
    </Section>
  );
}
