/**
 * Creates a small demo building through the REST API when a development start finds an empty database. Its accounts
 * share a password that is generated once per data directory.
 */
import { randomBytes } from "node:crypto";
import { existsSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { bookings } from "./bookings.ts";
import { type Account, eventually, login, register } from "./client.ts";
import { community } from "./community.ts";
import { desk } from "./desk.ts";
import { market, PROVIDERS } from "./market.ts";
import { office } from "./office.ts";

export interface DemoAccount {
  role: string;
  email: string;
}

export const PEOPLE = {
  manager: { email: "mara.manager@example.com", displayName: "Mara Manager" },
  staff: { email: "sam.staff@example.com", displayName: "Sam Staff" },
  resident: { email: "rita.resident@example.com", displayName: "Rita Resident" },
  neighbour: { email: "ned.neighbour@example.com", displayName: "Ned Neighbour" },
} as const;

export const demoAccounts: readonly DemoAccount[] = Object.entries({
  ...PEOPLE,
  ...PROVIDERS,
}).map(([role, { email }]) => ({
  role,
  email,
}));

export function demoPassword(dataDir: string): string {
  const file = join(dataDir, "demo-password");
  if (!existsSync(file))
    writeFileSync(file, randomBytes(12).toString("base64url"), { mode: 0o600 });
  return readFileSync(file, "utf8").trim();
}

export interface DemoOptions {
  url: string;
  admin: { email: string; password: string };
  password: string;
}

/** @returns true if it was created, false if the database was not empty @throws Error of the API */
export async function seedDemo({ url, admin, password }: DemoOptions): Promise<boolean> {
  const root = await login(url, admin.email, admin.password);
  if ((await root.call("GET", "/buildings?limit=1")).items.length > 0) return false;
  const join = (person: { email: string; displayName: string }) =>
    register(url, root, { ...person, password });
  const [managing, working, resident, neighbour] = await Promise.all([
    join(PEOPLE.manager),
    join(PEOPLE.staff),
    join(PEOPLE.resident),
    join(PEOPLE.neighbour),
  ]);
  const place = {
    name: "Linden Court",
    address: "12 Linden Street, Berlin",
    timeZone: "Europe/Berlin",
    contact: "Linden Property Management, +49 30 901820",
  };
  const { id: buildingId } = await root.call("POST", "/buildings", {
    ...place,
    managerId: managing.id,
  });
  await root.call("POST", `/users/${managing.id}/roles`, { role: "manager", buildingId });
  await root.call("POST", `/users/${working.id}/roles`, { role: "staff", buildingId });
  // Changing the roles ends the session.
  const [manager, staff] = await Promise.all([
    login(url, PEOPLE.manager.email, password),
    login(url, PEOPLE.staff.email, password),
  ]);
  const home = await moveIn(
    manager,
    buildingId,
    { name: "A 1.01", floor: 1, share: 310 },
    resident,
    "owner",
  );
  const next = await moveIn(
    manager,
    buildingId,
    { name: "A 1.02", floor: 1, share: 190 },
    neighbour,
    "tenant",
  );
  // This person has no account yet. The flat is offered to whoever verifies the address.
  await manager.call("POST", `/units/${next}/contacts`, {
    name: "Nora Newcomer",
    email: "nora.newcomer@example.com",
  });
  const { stairwayId } = await desk(manager, staff, buildingId);
  await tickets(
    { manager, staff, resident, neighbour },
    buildingId,
    home,
    next,
    stairwayId,
  );
  await bookings({ manager, resident, neighbour }, buildingId);
  await community({ manager, staff, resident, neighbour });
  await market({ url, root, password, buildingId }, { manager, resident, neighbour });
  await office({ url, root, password, buildingId }, manager);
  return true;
}

async function moveIn(
  manager: Account,
  buildingId: string,
  unit: { name: string; floor: number; share: number },
  person: Account,
  relation: string,
): Promise<string> {
  const { id: unitId } = await manager.call(
    "POST",
    `/buildings/${buildingId}/units`,
    unit,
  );
  const { code } = await manager.call("POST", `/units/${unitId}/codes`, {});
  await person.call("POST", "/residencies", { relation, code });
  // Other services learn about residents through events.
  await eventually(
    "The membership",
    async () => (await person.call("GET", "/buildings")).items[0],
  );
  return unitId;
}

async function tickets(
  { manager, staff, resident, neighbour }: Record<keyof typeof PEOPLE, Account>,
  buildingId: string,
  home: string,
  next: string,
  stairway: string,
): Promise<void> {
  const report = (by: Account, unitId: string, fields: object): Promise<{ id: string }> =>
    by.call("POST", "/tickets", { unitId, ...fields });
  const step = (by: Account, { id }: { id: string }, body: object) =>
    by.call("POST", `/tickets/${id}/transitions`, body);
  await report(resident, home, {
    category: "plumbing",
    title: "Leaking tap in the kitchen",
    description: "Water drips under the sink, more at night.",
  });
  const radiator = await report(neighbour, next, {
    category: "heating",
    priority: "high",
    title: "Radiator stays cold",
    description: "The radiator in the bedroom does not get warm any more.",
  });
  await manager.call("POST", `/tickets/${radiator.id}/assign`, { assigneeId: staff.id });
  await step(staff, radiator, { to: "in_progress" });
  await staff.call("POST", `/buildings/${buildingId}/incidents`, {
    title: "The heating is weak",
    text: "A pump in the boiler room has failed. The spare part is ordered.",
    ticketIds: [radiator.id],
  });
  const lamp = await report(resident, stairway, {
    category: "electrical",
    title: "Lamp in the stairway is broken",
    description: "First floor, next to the elevator.",
  });
  await step(staff, lamp, { to: "in_progress" });
  await step(staff, lamp, { to: "resolved", resolution: "The lamp was replaced." });
}
