/** Creates the tickets of the demo's history, each backdated to its day. */
import { getField } from "#backbone/basics";
import type { Backdater } from "./backdater.ts";
import type { Account } from "./client.ts";
import type { DemoContext, People } from "./context.ts";
import { type House, LINDEN } from "./houses.ts";
import { DEMO_TICKETS, type DemoTicket, STATUSES } from "./ticket-data.ts";
import { loadPlaces } from "./today.ts";

/** How many hours after its creation a demo ticket reaches each status. */
const HOURS_UNTIL_STATUS = { in_progress: 2, resolved: 25, closed: 73 };

interface Ticket {
  id: string;
  title: string;
  status: string;
  assigneeId: string | null;
}

/**
 * Creates the demo's past tickets, oldest first, and moves each to its final status. It skips what an interrupted
 * attempt has already done.
 */
export async function seedTickets(
  demo: DemoContext & { backdater: Backdater },
): Promise<void> {
  const { backdater, manager, staff, buildingIds, today } = demo;
  const places = new Map<House, Map<string, string>>();
  for (const [house, id] of buildingIds)
    places.set(house, await ensurePlaces(manager, house, id));
  const existingTickets: Ticket[] = (await manager.call("GET", "/tickets?limit=100"))
    .items;
  const oldestFirst = DEMO_TICKETS.toSorted((a, b) => b.daysAgo - a.daysAgo);
  for (const [index, demoTicket] of oldestFirst.entries()) {
    const {
      daysAgo,
      house = LINDEN,
      place,
      status: _,
      resolution: __,
      ...ticketFields
    } = demoTicket;
    const unitId = places.get(house)?.get(place);
    if (!unitId) continue;
    const createdAt = today
      .subtract({ days: daysAgo })
      .with({ hour: 8 })
      .add({ minutes: 17 * index });
    const name = house.owners.find(([unit]) => unit === place)?.[2];
    const caller = name && { name, phone: `030 23125 ${100 + index}` };
    const ticket =
      existingTickets.find(({ title }) => title === ticketFields.title) ??
      (await backdater.call(
        { at: createdAt, by: caller ? manager : staff },
        "tickets.create",
        {
          ...ticketFields,
          unitId,
          ...(caller && { caller }),
        },
      ));
    await advanceStatus(backdater, demo, ticket, demoTicket, createdAt);
  }
}

async function advanceStatus(
  backdater: Backdater,
  { manager, staff }: People,
  { id, status, assigneeId }: Ticket,
  demoTicket: DemoTicket,
  reportedAt: Temporal.ZonedDateTime,
): Promise<void> {
  const statusIndex = STATUSES.indexOf(status as DemoTicket["status"]);
  // The ticket has a status that the demo does not use, because a user has deferred or cancelled it. It is left alone.
  if (statusIndex < 0) return;
  for (const to of STATUSES.slice(
    statusIndex + 1,
    STATUSES.indexOf(demoTicket.status) + 1,
  )) {
    const changedAt = reportedAt.add({
      hours: HOURS_UNTIL_STATUS[to as keyof typeof HOURS_UNTIL_STATUS],
    });
    if (to === "in_progress" && !assigneeId)
      await backdater.call({ at: changedAt, by: manager }, "tickets.assign", {
        id,
        assigneeId: staff.id,
      });
    const transition = {
      id,
      to,
      ...(to === "resolved" && { resolution: demoTicket.resolution ?? "" }),
    };
    await backdater
      .call(
        { at: changedAt, by: to === "closed" ? manager : staff },
        "tickets.transition",
        transition,
      )
      .catch((error: unknown) => {
        // A conflict on closing is ignored, because the running nodes close old resolved tickets automatically and may
        // have been faster.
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
  for (const { place: name, house: ticketHouse = LINDEN } of DEMO_TICKETS) {
    if (ticketHouse !== house || places.has(name)) continue;
    const { id } = await manager.call("POST", `/buildings/${buildingId}/common-areas`, {
      name,
    });
    places.set(name, id);
  }
  return places;
}
