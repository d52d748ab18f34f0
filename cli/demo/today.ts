/** Creates the tickets of the day on which the demo is started. */

import { DAY_MS } from "#backbone/basics";
import type { Account } from "./client.ts";
import type { DemoContext } from "./context.ts";
import { renderPicture } from "./drawings.ts";

/** Returns the ids of a building's flats and common areas, by name. */
export async function loadPlaces(
  { call }: Account,
  buildingId: string,
): Promise<Map<string, string>> {
  const places = new Map<string, string>();
  for (const kind of ["units", "common-areas"]) {
    const { items } = await call("GET", `/buildings/${buildingId}/${kind}?limit=100`);
    for (const { name, id } of items) places.set(name, id);
  }
  return places;
}

export async function seedTodaysTickets({
  manager,
  staff,
  resident,
  neighbour,
  buildingId,
}: DemoContext): Promise<void> {
  const places = await loadPlaces(manager, buildingId);
  const createTicket = (
    account: Account,
    place: string,
    fields: object,
  ): Promise<{ id: string }> =>
    account.call("POST", "/tickets", { unitId: places.get(place), ...fields });
  const changeStatus = (account: Account, { id }: { id: string }, body: object) =>
    account.call("POST", `/tickets/${id}/transitions`, body);
  const attach = async ({ id }: { id: string }, name: string) =>
    resident.call(
      "POST",
      `/tickets/${id}/attachments?name=${name}.png`,
      await renderPicture(name),
    );
  const tap = await createTicket(resident, "A 1.01", {
    category: "plumbing",
    title: "Leaking tap in the kitchen",
    description: "Water drips under the sink, more at night.",
  });
  await attach(tap, "tap");
  await manager.call("POST", `/tickets/${tap.id}/assign`, { assigneeId: staff.id });
  await changeStatus(staff, tap, { to: "in_progress" });
  await staff.call("POST", `/tickets/${tap.id}/comments`, {
    body: "It is probably the seal. Could you empty the cupboard under the sink?",
  });
  const visitAt = new Date(new Date(Date.now() + 2 * DAY_MS).setUTCHours(8, 0, 0, 0));
  await staff.call("PATCH", `/tickets/${tap.id}`, { visitAt });
  await resident.call("POST", `/tickets/${tap.id}/comments`, {
    body: "Yes, I will. Please ring twice.",
  });
  const radiator = await createTicket(neighbour, "A 1.02", {
    category: "heating",
    priority: "high",
    title: "Radiator stays cold",
    description: "The radiator in the bedroom does not get warm any more.",
  });
  await manager.call("POST", `/tickets/${radiator.id}/assign`, { assigneeId: staff.id });
  await changeStatus(staff, radiator, { to: "in_progress" });
  await staff.call("POST", `/buildings/${buildingId}/incidents`, {
    title: "The heating is weak",
    text: "A pump in the boiler room has failed. The spare part is ordered.",
    ticketIds: [radiator.id],
  });
  const lamp = await createTicket(resident, "Stairway", {
    category: "electrical",
    title: "Lamp in the stairway is broken",
    description: "First floor, next to the elevator.",
  });
  await attach(lamp, "lamp");
  await changeStatus(staff, lamp, { to: "in_progress" });
  await changeStatus(staff, lamp, {
    to: "resolved",
    resolution: "The lamp was replaced.",
  });
}
