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
import { BIRCH, type House, LINDEN } from "./houses.ts";
import { market, PROVIDERS } from "./market.ts";
import { office } from "./office.ts";
import { reportToday } from "./today.ts";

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

/** May look into the console, and change nothing. */
export const OBSERVER = {
  role: "observer",
  email: "otis.observer@example.com",
  displayName: "Otis Observer",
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
  /** Prepares for history.ts: the second building, and the observer. */
  hasHistory?: boolean;
}

/** @returns true if it was created, false if the database was not empty @throws Error of the API */
export async function seedDemo({
  url,
  admin,
  password,
  hasHistory,
}: DemoOptions): Promise<boolean> {
  const root = await login(url, admin.email, admin.password);
  if ((await root.call("GET", "/buildings?limit=1")).items.length > 0) return false;
  const join = (person: { email: string; displayName: string }) =>
    register(url, root, { ...person, password });
  const { role, ...observer } = OBSERVER;
  const [managing, working, resident, neighbour, watching] = await Promise.all([
    join(PEOPLE.manager),
    join(PEOPLE.staff),
    join(PEOPLE.resident),
    join(PEOPLE.neighbour),
    hasHistory ? join(observer) : undefined,
  ]);
  if (watching) await root.call("POST", `/users/${watching.id}/roles`, { role });
  async function build({ place }: House): Promise<string> {
    const { id: buildingId } = await root.call("POST", "/buildings", {
      ...place,
      managerId: managing.id,
    });
    await root.call("POST", `/users/${managing.id}/roles`, {
      role: "manager",
      buildingId,
    });
    await root.call("POST", `/users/${working.id}/roles`, { role: "staff", buildingId });
    return buildingId;
  }
  if (hasHistory) await build(BIRCH);
  // Last, because lists and the portal begin with the newest building.
  const buildingId = await build(LINDEN);
  // Changing the roles ends the session.
  const [manager, staff] = await Promise.all([
    login(url, PEOPLE.manager.email, password),
    login(url, PEOPLE.staff.email, password),
  ]);
  await moveIn(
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
  await desk(manager, staff, buildingId);
  // After a history, so that they have the highest numbers.
  if (!hasHistory) await reportToday({ manager, staff, resident, neighbour }, buildingId);
  await bookings({ manager, resident, neighbour }, buildingId);
  await community({ manager, staff, resident, neighbour }, buildingId);
  await market({ url, root, password, buildingId }, { manager, resident, neighbour });
  await office({ url, root, password, buildingId }, manager);
  if (hasHistory) await manager.call("POST", "/notifications/read-all");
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
