/** The day of somebody who works on tickets: the coming visits, and then the other assigned tickets. */
import { useQuery } from "@tanstack/preact-query";
import type { VNode } from "preact";
import { api, type Input, type ResponseBody, type Ticket } from "../api/api.ts";
import { loadAllPages, useApi } from "../api/hooks.ts";
import { toWallClock } from "../marketplace/wall-clock.ts";
import { usePerson, worksIn } from "../shell/person.ts";
import { installed } from "../shell/services.ts";
import { TicketRows } from "../tickets/rows.tsx";
import { formatVisit, isOverdue } from "../tickets/terms.tsx";
import { t as ticketTexts } from "../tickets/words.ts";
import { EmptyState, WhenLoaded } from "../ui/loaded.tsx";
import { Badge } from "../ui/page.tsx";
import { Section } from "./section.tsx";
import { t } from "./words.ts";

const MAX_OTHER_TICKETS = 8;
const DAY_MS = 86_400_000;

function isTodayOrTomorrow(time: string, zone: string | undefined): boolean {
  const toDay = (at: string | number): number =>
    Date.parse(toWallClock(at, zone).slice(0, 10));
  return [0, DAY_MS].includes(toDay(time) - toDay(Date.now()));
}

type FirmVisit = ResponseBody<"get", "/tickets/{id}/visit">["visit"];

/** Loads the tickets of these assignees that have a visit by the staff or by a firm. A ticket with a firm's job is started. */
async function loadVisits(
  assigneeIds: string[],
): Promise<(Ticket & { firm?: FirmVisit })[]> {
  const load = async (query: Input<"get", "/tickets">["query"]) =>
    (
      await Promise.all(
        assigneeIds.map((assigneeId) =>
          loadAllPages("/tickets", { query: { ...query, assigneeId, covers: "tiny" } }),
        ),
      )
    ).flat();
  const [visited, started] = await Promise.all([
    load({ visit: true }),
    installed.marketplace
      ? load({ visit: false, status: ["in_progress", "deferred"] })
      : [],
  ]);
  const loadFirm = async ({ id, jobId }: Ticket) =>
    jobId ? (await api.get("/tickets/{id}/visit", { path: { id } })).visit : null;
  return Promise.all(
    [...visited, ...started].map(async (ticket) => ({
      ...ticket,
      firm: await loadFirm(ticket),
    })),
  );
}

/**
 * Lists the visits of today and tomorrow by time, and then up to eight other tickets by deadline. Open dangers are in
 * a list above. A caretaker also sees the visits of unassigned tickets, because setting a visit assigns nobody.
 */
export function Assigned({ hasDangers }: { hasDangers: boolean }): VNode {
  const { me, buildings, isManager } = usePerson();
  const findZone = ({ buildingId }: Ticket) =>
    buildings.find(({ id }) => id === buildingId)?.timeZone;
  const assigneeIds = isManager ? [me.id] : [me.id, "none"];
  const visited = useQuery({
    queryKey: ["/tickets", "visits", assigneeIds],
    queryFn: () => loadVisits(assigneeIds),
  });
  const visits = (visited.data ?? [])
    .filter(({ buildingId }) => worksIn(me, buildingId))
    .flatMap((ticket) => {
      const [startsAt] = [ticket.visitAt, ticket.firm?.startsAt]
        .filter((time) => time && isTodayOrTomorrow(time, findZone(ticket)))
        .sort();
      return startsAt ? { ...ticket, startsAt } : [];
    })
    .sort((a, b) => a.startsAt.localeCompare(b.startsAt));
  const assigned = useApi(
    "/tickets",
    {
      query: {
        assigneeId: me.id,
        status: ["open", "in_progress"],
        danger: false,
        sort: "due",
        covers: "tiny",
        limit: Math.min(100, MAX_OTHER_TICKETS + visits.length),
      },
    },
    { keepsPrevious: true },
  );
  const { data } = assigned;
  if (!visited.data) return <WhenLoaded query={visited}>{() => null}</WhenLoaded>;
  if (!data) return <WhenLoaded query={assigned}>{() => null}</WhenLoaded>;
  const others = data.items.filter(({ id }) => !visits.some((visit) => visit.id === id));
  const describePlace = ({ unitName, buildingName }: Ticket): string =>
    buildings.length > 1 ? `${unitName}, ${buildingName}` : unitName;
  const describeWithFirm = ({ firm, ...ticket }: (typeof visits)[number]): VNode => (
    <>
      {describePlace(ticket)}
      {firm && (
        <strong class="visit rounded px-2">
          {ticketTexts.comes({
            name: firm.name ?? ticketTexts.provider,
            when: formatVisit(firm.startsAt, findZone(ticket)),
          })}
        </strong>
      )}
    </>
  );
  const describeWithDeadline = (ticket: Ticket): VNode => (
    <>
      {describePlace(ticket)}
      <span>{t.due({ when: formatVisit(ticket.dueAt, findZone(ticket)) })}</span>
      {isOverdue(ticket) && <Badge tone="danger">{t.overdue}</Badge>}
    </>
  );
  return (
    <>
      {visits.length > 0 && (
        <Section title={t.comingVisits}>
          <TicketRows tickets={visits} describe={describeWithFirm} />
        </Section>
      )}
      {(others.length > 0 || (!isManager && !hasDangers && visits.length === 0)) && (
        <Section title={t.assigned}>
          {others.length > 0 ? (
            <TicketRows tickets={others} describe={describeWithDeadline} />
          ) : (
            <EmptyState>{t.noneAssigned}</EmptyState>
          )}
          {data.nextCursor && (
            <a href={`/app/desk?everywhere=1&assignee=${me.id}&sort=due`}>
              {t.allAssigned}
            </a>
          )}
        </Section>
      )}
    </>
  );
}
