/**
 * Grows a new demo building to 20 flats with tickets and three months of money. It runs after `ready`, so it can be
 * stopped anywhere: every step can be repeated, and a file in the data directory tells the next start to go on.
 */
import { existsSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { DateTime } from "luxon";
import { login } from "./client.ts";
import { PEOPLE } from "./demo.ts";
import { seedMoney } from "./money.ts";
import { seedTickets } from "./tickets.ts";

/** Flat, share and owner. A 1.01 and A 2.01 have theirs already, and A 1.02 and A 2.02 are let. */
const OWNERS = [
  ["A 0.01", 280, "Helga Brandt"],
  ["A 0.02", 170, "Yusuf Demir"],
  ["A 1.02", 190, "Otto Lindner"],
  ["A 2.02", 190, "Greta Sommer"],
  ["A 3.01", 310, "Olena Kovalenko"],
  ["A 3.02", 190, "Dieter Falk"],
  ["A 4.01", 340, "Amira Haddad"],
  ["A 4.02", 210, "Jonas Weber"],
  ["B 0.01", 230, "Marta Nowak"],
  ["B 0.02", 220, "Karl Vogel"],
  ["B 1.01", 260, "Linh Tran"],
  ["B 1.02", 240, "Paul Richter"],
  ["B 2.01", 260, "Sofia Rossi"],
  ["B 2.02", 240, "Emil Hartmann"],
  ["B 3.01", 260, "Priya Nair"],
  ["B 3.02", 240, "Lukas Berger"],
  ["B 4.01", 285, "Hanna Keller"],
  ["B 4.02", 265, "Tomas Silva"],
] as const;
const WITHOUT_EMAIL = ["Helga Brandt", "Karl Vogel"];

/** It holds the time of the first start, so that a later one continues with the same months. */
export const PENDING_FILE = "demo-pending";

export function scheduleHistory(dataDir: string): void {
  writeFileSync(join(dataDir, PENDING_FILE), new Date().toISOString());
}

/** @returns false if none was scheduled, or it is complete already @throws Error of the API */
export async function seedHistory(
  url: string,
  password: string,
  dataDir: string,
): Promise<boolean> {
  const file = join(dataDir, PENDING_FILE);
  if (!existsSync(file)) return false;
  const manager = await login(url, PEOPLE.manager.email, password);
  const staff = await login(url, PEOPLE.staff.email, password);
  const [{ id, timeZone }] = (await staff.call("GET", "/buildings")).items;
  const rows = OWNERS.map(([unit, share, name]) => ({
    unit,
    floor: Number(unit[2]),
    share,
    name,
    relation: "owner",
    ...(!WITHOUT_EMAIL.includes(name) && {
      email: `${name.toLowerCase().replace(" ", ".")}@example.com`,
    }),
  }));
  await manager.call("POST", `/buildings/${id}/import`, { rows });
  await seedTickets(manager, staff, id, rows);
  const today = DateTime.fromISO(readFileSync(file, "utf8"), { zone: timeZone });
  await seedMoney(manager, id, today);
  rmSync(file);
  return true;
}
