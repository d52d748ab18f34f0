/**
 * Two steps of the demo's history: importing the flats with their owners, and marking the resulting notifications as
 * read.
 */
import { setTimeout as delay } from "node:timers/promises";
import type { Account } from "./client.ts";
import type { DemoContext } from "./context.ts";
import { type House, OWNERS_WITHOUT_EMAIL } from "./houses.ts";

const BUILT_ON = "2015-01-01";

export async function importOwners({ manager, buildingIds }: DemoContext): Promise<void> {
  for (const [house, id] of buildingIds) await importHouse(manager, house, id);
}

async function importHouse(
  manager: Account,
  { owners }: House,
  buildingId: string,
): Promise<void> {
  const rows = owners.map(([unit, share, name]) => ({
    unit,
    floor: unit.length > 1 ? Number(unit[2]) : Math.floor((Number(unit) - 1) / 2),
    share,
    name,
    relation: "owner",
    ...(!OWNERS_WITHOUT_EMAIL.includes(name) && {
      email: `${name.toLowerCase().replace(" ", ".")}@example.com`,
    }),
  }));
  const buildingPath = `/buildings/${buildingId}`;
  // Backdates the existing flats. A flat without a first day is charged only from the day of its creation, so it would
  // get no invoices for the past months.
  for (const { id, firstDay } of (
    await manager.call("GET", `${buildingPath}/units?limit=100`)
  ).items)
    if (!firstDay) await manager.call("PATCH", `/units/${id}`, { firstDay: BUILT_ON });
  await manager.call("POST", `${buildingPath}/import?validFrom=${BUILT_ON}`, { rows });
}

/**
 * Marks the demo users' notifications as read, because real users would have read those of the past months. Further
 * notifications may still be arriving, so this is repeated until none has arrived for 1.5 s, at most 20 times.
 */
export async function readNotifications({
  manager,
  staff,
  resident,
  neighbour,
}: DemoContext): Promise<void> {
  const people = [manager, staff, resident, neighbour];
  for (let tries = 0; tries < 20; tries++) {
    await Promise.all(people.map(({ call }) => call("POST", "/notifications/read-all")));
    await delay(1_500);
    const counts = await Promise.all(people.map(({ call }) => call("GET", "/unread")));
    if (counts.every(({ notifications }) => notifications === 0)) return;
  }
}
