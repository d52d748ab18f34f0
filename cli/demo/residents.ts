/** The first two flats of the demo building, and who lives there. */
import type { Account } from "./client.ts";
import { eventually } from "./repeat.ts";
import type { Stage } from "./stage.ts";

export async function residents(stage: Stage): Promise<void> {
  const { manager, resident, neighbour } = stage;
  await moveIn(stage, { name: "A 1.01", floor: 1, share: 310 }, resident, "owner");
  const unit = { name: "A 1.02", floor: 1, share: 190 };
  const unitId = await moveIn(stage, unit, neighbour, "tenant");
  // This person has no account yet. The flat is offered to whoever verifies the address.
  await manager.call("POST", `/units/${unitId}/contacts`, {
    name: "Nora Newcomer",
    email: "nora.newcomer@example.com",
  });
}

async function moveIn(
  { manager, buildingId }: Stage,
  unit: { name: string; floor: number; share: number },
  person: Account,
  relation: string,
): Promise<string> {
  const { id } = await manager.call("POST", `/buildings/${buildingId}/units`, unit);
  // A code whose answer was lost can't be shown again, so this asks for another.
  const { code } = await eventually("A code", () =>
    manager.call("POST", `/units/${id}/codes`, {}),
  );
  await person.call("POST", "/residencies", { relation, code });
  // Other services learn about residents through events.
  await eventually(
    "The membership",
    async () => (await person.call("GET", "/buildings")).items[0],
  );
  return id;
}
