/** Creates the first two flats of the demo building, and their residents. */
import type { Account } from "./client.ts";
import type { DemoContext } from "./context.ts";
import { waitForValue } from "./retry.ts";

export async function seedResidents(demo: DemoContext): Promise<void> {
  const { manager, resident, neighbour } = demo;
  await moveIn(demo, { name: "A 1.01", floor: 1, share: 310 }, resident, "owner");
  const unit = { name: "A 1.02", floor: 1, share: 190 };
  const unitId = await moveIn(demo, unit, neighbour, "tenant");
  // A contact without a user account. Whoever registers and verifies this e-mail address is invited to join the flat.
  await manager.call("POST", `/units/${unitId}/contacts`, {
    name: "Nora Newcomer",
    email: "nora.newcomer@example.com",
  });
}

async function moveIn(
  { manager, buildingId }: DemoContext,
  unit: { name: string; floor: number; share: number },
  person: Account,
  relation: string,
): Promise<string> {
  const { id } = await manager.call("POST", `/buildings/${buildingId}/units`, unit);
  // The API shows a flat's join code only once. If an interrupted attempt to create the demo has lost that response,
  // the repeated call returns undefined, and `waitForValue` requests a new code.
  const { code } = await waitForValue("A code", () =>
    manager.call("POST", `/units/${id}/codes`, { relation }),
  );
  await person.call("POST", "/residencies", { relation, code });
  // Waits until the person can see the building, because other services learn of the residency through an event.
  await waitForValue(
    "The membership",
    async () => (await person.call("GET", "/buildings")).items[0],
  );
  return id;
}
