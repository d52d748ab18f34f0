/** The flats of the demo's history, and its notifications. */
import { setTimeout as delay } from "node:timers/promises";
import type { Account } from "./client.ts";
import { type House, WITHOUT_EMAIL } from "./houses.ts";
import type { Stage } from "./stage.ts";

const BUILT_ON = "2015-01-01";

export async function importOwners({ manager, buildingIds }: Stage): Promise<void> {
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
    ...(!WITHOUT_EMAIL.includes(name) && {
      email: `${name.toLowerCase().replace(" ", ".")}@example.com`,
    }),
  }));
  const building = `/buildings/${buildingId}`;
  // Without a first day, a flat would be owed for only from the day on which it was entered.
  for (const { id, firstDay } of (
    await manager.call("GET", `${building}/units?limit=100`)
  ).items)
    if (!firstDay) await manager.call("PATCH", `/units/${id}`, { firstDay: BUILT_ON });
  await manager.call("POST", `${building}/import?validFrom=${BUILT_ON}`, { rows });
}

/** People would have read them when they came. It ends when no more have come for a while. */
export async function readNotifications({
  manager,
  staff,
  resident,
  neighbour,
}: Stage): Promise<void> {
  const people = [manager, staff, resident, neighbour];
  for (let tries = 0; tries < 20; tries++) {
    await Promise.all(people.map(({ call }) => call("POST", "/notifications/read-all")));
    await delay(1_500);
    const counts = await Promise.all(people.map(({ call }) => call("GET", "/unread")));
    if (counts.every(({ notifications }) => notifications === 0)) return;
  }
}
