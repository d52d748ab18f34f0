/** Creates and loads the demo's users and buildings, which all later steps of the demo need. */
import { OPERATORS, PEOPLE, type RegistrationContext, register } from "./accounts.ts";
import type { Account } from "./client.ts";
import { BIRCH, type House, LINDEN } from "./houses.ts";

export type People = Record<keyof typeof PEOPLE, Account>;

export interface DemoContext extends RegistrationContext, People {
  /** The id of the main demo building, Linden Court. */
  buildingId: string;
  /**
   * The ids of all demo buildings. The second building is missing if the demo was created without its three months of
   * history.
   */
  buildingIds: ReadonlyMap<House, string>;
  /** The time at which the demo was first started, in the buildings' time zone. */
  today: Temporal.ZonedDateTime;
}

/**
 * Registers the demo's users, creates the buildings, and assigns the roles.
 * @param hasHistory also creates the second building, and the accounts for the operators' console
 */
export async function createPeopleAndBuildings(
  registration: RegistrationContext,
  hasHistory: boolean,
): Promise<void> {
  const { root } = registration;
  const managerId = await register(registration, PEOPLE.manager);
  const staffId = await register(registration, PEOPLE.staff);
  await register(registration, PEOPLE.resident);
  await register(registration, PEOPLE.neighbour);
  for (const [role, person] of Object.entries(hasHistory ? OPERATORS : {}))
    await root.call("POST", `/users/${await register(registration, person)}/roles`, {
      role,
    });
  // Linden Court is created last, because lists and the portal show the newest building first.
  for (const { profile } of hasHistory ? [BIRCH, LINDEN] : [LINDEN]) {
    const { id: buildingId } = await root.call("POST", "/buildings", {
      ...profile,
      managerId,
    });
    await root.call("POST", `/users/${managerId}/roles`, { role: "manager", buildingId });
    await root.call("POST", `/users/${staffId}/roles`, { role: "staff", buildingId });
  }
}

/**
 * Logs the demo's users in, and looks up the ids of the buildings.
 * @throws Error if there is no building named Linden Court
 */
export async function loadDemoContext(
  registration: RegistrationContext,
  begunAt: string,
): Promise<DemoContext> {
  const people = {} as People;
  for (const [role, { email }] of Object.entries(PEOPLE))
    people[role as keyof People] = await registration.client.login(
      email,
      registration.password,
    );
  const { items } = await people.manager.call("GET", "/buildings?limit=100");
  const buildingIds = new Map<House, string>();
  for (const house of [LINDEN, BIRCH]) {
    const building = items.find(
      ({ name }: House["profile"]) => name === house.profile.name,
    );
    if (building) buildingIds.set(house, building.id);
  }
  const buildingId = buildingIds.get(LINDEN);
  if (!buildingId) throw new Error(`There is no building named ${LINDEN.profile.name}.`);
  const today = Temporal.Instant.from(begunAt).toZonedDateTimeISO(
    LINDEN.profile.timeZone,
  );
  return { ...registration, ...people, buildingId, buildingIds, today };
}
