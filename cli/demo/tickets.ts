/** Enters the demo's repairs on their days. */
import type { DateTime } from "luxon";
import { getField } from "#backbone/basics";
import type { Account } from "./client.ts";
import { type House, LINDEN } from "./houses.ts";
import type { Past } from "./past.ts";
import { REPORTS, type Report, STATUSES } from "./reports.ts";
import type { People, Stage } from "./stage.ts";
import { loadPlaces } from "./today.ts";

/** Hours from the report to each status. */
const HOURS = { in_progress: 2, resolved: 25, closed: 73 };

interface Ticket {
  id: string;
  title: string;
  status: string;
  assigneeId: string | null;
}

/** Adds only the tickets and steps that are missing, the oldest first. */
export async function seedTickets(stage: Stage & { past: Past }): Promise<void> {
  const { past, manager, staff, buildingIds, today } = stage;
  const places = new Map<House, Map<string, string>>();
  for (const [house, id] of buildingIds)
    places.set(house, await ensurePlaces(manager, house, id));
  const known: Ticket[] = (await manager.call("GET", "/tickets?limit=100")).items;
  const inOrder = REPORTS.toSorted((a, b) => b.daysAgo - a.daysAgo);
  for (const [index, report] of inOrder.entries()) {
    const { daysAgo, house = LINDEN, place, status: _, resolution: __, ...text } = report;
    const unitId = places.get(house)?.get(place);
    if (!unitId) continue;
    const at = today
      .minus({ days: daysAgo })
      .set({ hour: 8 })
      .plus({ minutes: 17 * index });
    const name = house.owners.find(([unit]) => unit === place)?.[2];
    const caller = name && { name, phone: `030 23125 ${100 + index}` };
    const ticket =
      known.find(({ title }) => title === text.title) ??
      (await past.call({ at, by: caller ? manager : staff }, "tickets.create", {
        ...text,
        unitId,
        ...(caller && { caller }),
      }));
    await advance(past, stage, ticket, report, at);
  }
}

async function advance(
  past: Past,
  { manager, staff }: People,
  { id, status, assigneeId }: Ticket,
  report: Report,
  reportedAt: DateTime,
): Promise<void> {
  const reached = STATUSES.indexOf(status as Report["status"]);
  // Somebody has deferred or cancelled it.
  if (reached < 0) return;
  for (const to of STATUSES.slice(reached + 1, STATUSES.indexOf(report.status) + 1)) {
    const at = reportedAt.plus({ hours: HOURS[to as keyof typeof HOURS] });
    if (to === "in_progress" && !assigneeId)
      await past.call({ at, by: manager }, "tickets.assign", {
        id,
        assigneeId: staff.id,
      });
    const step = {
      id,
      to,
      ...(to === "resolved" && { resolution: report.resolution ?? "" }),
    };
    await past
      .call({ at, by: to === "closed" ? manager : staff }, "tickets.transition", step)
      .catch((error: unknown) => {
        // The running nodes close an old resolved ticket by themselves.
        if (to !== "closed" || getField(error, "status") !== 409) throw error;
      });
  }
}

async function ensurePlaces(
  manager: Account,
  house: House,
  buildingId: string,
): Promise<Map<string, string>> {
  const places = await loadPlaces(manager, buildingId);
  for (const { place: name, house: own = LINDEN } of REPORTS) {
    if (own !== house || places.has(name)) continue;
    const { id } = await manager.call("POST", `/buildings/${buildingId}/common-areas`, {
      name,
    });
    places.set(name, id);
  }
  return places;
}
