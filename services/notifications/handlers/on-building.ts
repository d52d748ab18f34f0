/** Updates this service's copy of each building, and notifies a building's new manager. */
import type { HandlersOf, IncomingEvent, Tx } from "#backbone";
import { type BuildingDoc, buildings, putIfNewer } from "../directory/directory.ts";
import { notify } from "../planning/notify.ts";

async function saveBuilding(
  tx: Tx<"notifications">,
  building: Required<BuildingDoc>,
  event: Pick<IncomingEvent, "eventId" | "meta">,
): Promise<void> {
  const result = await putIfNewer<BuildingDoc>(tx as never, buildings, building);
  if (!result) return;
  const { _id, managerId, name } = building;
  // The manager is not notified if they made the change themselves, or if they were already the building's manager.
  if (event.meta.actorId === managerId || result.before?.managerId === managerId) return;
  await notify(tx, event, {
    to: [managerId],
    template: "building_assigned",
    variables: { building: name },
    subject: { type: "building", id: _id },
  });
}

export const onBuilding = {
  "building.created": async (event, tx) => {
    const { buildingId, managerId, name, address, timeZone } = event.payload;
    await saveBuilding(
      tx,
      { _id: buildingId, managerId, name, address, timeZone, version: 1 },
      event,
    );
  },
  "building.updated": async (event, tx) => {
    const { buildingId, managerId, name, address, timeZone, version } = event.payload;
    await saveBuilding(
      tx,
      { _id: buildingId, managerId, name, address, timeZone, version },
      event,
    );
  },
} satisfies HandlersOf<"notifications">;
