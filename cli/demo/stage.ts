/** The demo's people and buildings, which all its other steps use. */
import { DateTime } from "luxon";
import { OPERATORS, PEOPLE, type Registrar, register } from "./accounts.ts";
import type { Account } from "./client.ts";
import { BIRCH, type House, LINDEN } from "./houses.ts";

export type People = Record<keyof typeof PEOPLE, Account>;

export interface Stage extends Registrar, People {
  /** Of Linden Court. */
  buildingId: string;
  /** A demo without a history, or one that an earlier release has begun, has one building. */
  buildingIds: ReadonlyMap<House, string>;
  /** When the demo was begun, in the buildings' time zone. */
  today: DateTime;
}

/** @param hasHistory adds the second building, and the accounts of the console */
export async function createStage(
  registrar: Registrar,
  hasHistory: boolean,
): Promise<void> {
  const { root } = registrar;
  const managerId = await register(registrar, PEOPLE.manager);
  const staffId = await register(registrar, PEOPLE.staff);
  await register(registrar, PEOPLE.resident);
  await register(registrar, PEOPLE.neighbour);
  for (const [role, person] of Object.entries(hasHistory ? OPERATORS : {}))
    await root.call("POST", `/users/${await register(registrar, person)}/roles`, {
      role,
    });
  // Linden Court is last, because lists and the portal begin with the newest building.
  for (const { place } of hasHistory ? [BIRCH, LINDEN] : [LINDEN]) {
    const { id: buildingId } = await root.call("POST", "/buildings", {
      ...place,
      managerId,
    });
    await root.call("POST", `/users/${managerId}/roles`, { role: "manager", buildingId });
    await root.call("POST", `/users/${staffId}/roles`, { role: "staff", buildingId });
  }
}

/** @throws Error if Linden Court is gone */
export async function loadStage(registrar: Registrar, begunAt: string): Promise<Stage> {
  const people = {} as People;
  for (const [role, { email }] of Object.entries(PEOPLE))
    people[role as keyof People] = await registrar.client.login(
      email,
      registrar.password,
    );
  const { items } = await people.manager.call("GET", "/buildings?limit=100");
  const buildingIds = new Map<House, string>();
  for (const house of [LINDEN, BIRCH]) {
    const found = items.find(({ name }: House["place"]) => name === house.place.name);
    if (found) buildingIds.set(house, found.id);
  }
  const buildingId = buildingIds.get(LINDEN);
  if (!buildingId) throw new Error(`There is no building named ${LINDEN.place.name}.`);
  const today = DateTime.fromISO(begunAt, { zone: LINDEN.place.timeZone });
  return { ...registrar, ...people, buildingId, buildingIds, today };
}
