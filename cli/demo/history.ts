/** Gives a new demo its flats, and three months of tickets and money. Every step can be repeated. */
import { existsSync, readFileSync, rmSync } from "node:fs";
import { join } from "node:path";
import { setTimeout as delay } from "node:timers/promises";
import { DateTime } from "luxon";
import type { Env } from "#shared/settings/env";
import { type Account, login } from "./client.ts";
import { PEOPLE } from "./demo.ts";
import { BIRCH, type House, LINDEN, WITHOUT_EMAIL } from "./houses.ts";
import { seedMoney } from "./money.ts";
import { openPast } from "./past.ts";
import { PENDING_FILE } from "./pending.ts";
import { seedTickets } from "./tickets.ts";
import { type People, reportToday } from "./today.ts";

const BUILT_ON = "2015-01-01";

interface HistoryOptions {
  url: string;
  password: string;
  dataDir: string;
  /** The settings of the running nodes. */
  env: Env;
}

/** @returns false if none was scheduled, or it is complete already @throws Error of the API */
export async function seedHistory({
  url,
  password,
  dataDir,
  env,
}: HistoryOptions): Promise<boolean> {
  const file = join(dataDir, PENDING_FILE);
  if (!existsSync(file)) return false;
  const today = DateTime.fromISO(readFileSync(file, "utf8"), {
    zone: LINDEN.place.timeZone,
  });
  const people = {} as People;
  for (const [role, { email }] of Object.entries(PEOPLE))
    people[role as keyof People] = await login(url, email, password);
  const { manager } = people;
  const { items } = await manager.call("GET", "/buildings?limit=100");
  const ids = new Map<House, string>();
  for (const house of [LINDEN, BIRCH]) {
    // A demo that an earlier release has begun has one building.
    const found = items.find(({ name }: House["place"]) => name === house.place.name);
    if (found) ids.set(house, found.id);
  }
  await using past = await openPast(env);
  for (const [house, id] of ids) await importOwners(manager, house, id);
  await seedTickets(past, people, ids, today);
  for (const [house, buildingId] of ids)
    await seedMoney({ past, manager, house, buildingId }, today);
  await readNotifications(Object.values(people));
  const lindenId = ids.get(LINDEN);
  if (lindenId) await reportToday(people, lindenId);
  rmSync(file);
  return true;
}

async function importOwners(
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
async function readNotifications(people: readonly Account[]): Promise<void> {
  for (let tries = 0; tries < 20; tries++) {
    await Promise.all(people.map(({ call }) => call("POST", "/notifications/read-all")));
    await delay(1_500);
    const counts = await Promise.all(people.map(({ call }) => call("GET", "/unread")));
    if (counts.every(({ notifications }) => notifications === 0)) return;
  }
}
