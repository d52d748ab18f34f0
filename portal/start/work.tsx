/** What needs action by staff, managers and providers. */

import type { VNode } from "preact";
import type { Start } from "../api/api.ts";
import { useApi } from "../api/hooks.ts";
import { periodName } from "../money/calendar.ts";
import { findNextToCharge } from "../overview/figures.ts";
import { inBuilding } from "../shell/address.ts";
import { manages, usePerson, worksIn } from "../shell/person.ts";
import { Empty } from "../ui/loaded.tsx";
import { Badge, Row, Rows } from "../ui/page.tsx";
import { Section } from "./section.tsx";
import { kinds, t } from "./words.ts";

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
const PRESSING: readonly Entry["kind"][] = ["urgent_tickets", "overdue_tickets"];
/** A provider's two lists are offered even if they are empty. */
const OF_PROVIDER = ["requests", "jobs"] as const;

export function Work({ of: { work, incomplete } }: { of: Start }): VNode | null {
  const { me, building, buildings, isManager, isProvider } = usePerson();
  const managed = buildings.filter(({ id }) => manages(me, id));
  // An administrator may have hundreds.
  const buildingIds =
    managed.length <= MOST_BUILDINGS ? managed.map(({ id }) => id) : [building?.id ?? ""];
  const overview = useApi(
    "/overview",
    { query: { buildingIds } },
    { enabled: isManager && Boolean(building) },
  );
  const fees =
    overview.data?.items.flatMap((figures) =>
      findNextToCharge(figures).map((fee) => ({
        ...fee,
        buildingId: figures.buildingId,
      })),
    ) ?? [];
  if (!isProvider && !buildings.some(({ id }) => worksIn(me, id))) return null;
  const idle =
    isProvider && !incomplete
      ? OF_PROVIDER.filter((kind) => !work.some((one) => one.kind === kind))
      : [];
  const entries: Entry[] = [
    ...work,
    ...idle.map((kind) => ({ kind, buildingId: null, count: 0, isMore: false })),
  ];
  const isEmpty = entries.length + fees.length === 0;
  if (isEmpty && (incomplete || (isManager && !overview.data?.items[0]?.money)))
    return null;
  return (
    <Section title={t.work}>
      {isEmpty ? (
        <Empty>{t.noWork}</Empty>
      ) : (
        <Rows>
          {entries.map(({ kind, buildingId, count, isMore }) => (
            <Row
              key={`${kind} ${buildingId}`}
              title={kinds[kind]}
              href={inBuilding(buildingId, `/app${PATHS[kind]}`)}
              aside={
                <span class="fs-5">
                  <Badge
                    tone={PRESSING.includes(kind) ? "danger" : undefined}
                  >{`${count}${isMore ? "+" : ""}`}</Badge>
                </span>
              }
            >
              {buildings.length > 1 &&
                buildings.find(({ id }) => id === buildingId)?.name}
            </Row>
          ))}
          {fees.map(({ planId, name, period, buildingId }) => (
            <Row
              key={planId}
              title={t.charge({ name, period: periodName(period) })}
              href={`/app/money/plans/${planId}?period=${period}`}
            >
              {buildings.length > 1 &&
                buildings.find(({ id }) => id === buildingId)?.name}
            </Row>
          ))}
        </Rows>
      )}
    </Section>
  );
}
