/** Updates the directory of buildings, and notifies new managers. */
import type { HandlersOf, IncomingEvent, Tx } from "#backbone";
import { type BuildingDoc, buildings, putNewer } from "../directory/directory.ts";
import { notify } from "../planning/notify.ts";

async function remember(
  tx: Tx<"notifications">,
  building: Required<BuildingDoc>,
  event: Pick<IncomingEvent, "eventId" | "meta">,
): Promise<void> {
  const put = await putNewer<BuildingDoc>(tx as never, buildings, building);
  if (!put) return;
  const { _id, managerId, name } = building;
  // People are not notified about their own actions, or what they already know.
  if (event.meta.actorId === managerId || put.before?.managerId === managerId) return;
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
    await remember(
      tx,
      { _id: buildingId, managerId, name, address, timeZone, version: 1 },
      event,
    );
  },
  "building.updated": async (event, tx) => {
    const { buildingId, managerId, name, address, timeZone, version } = event.payload;
    await remember(
      tx,
      { _id: buildingId, managerId, name, address, timeZone, version },
      event,
    );
  },
} satisfies HandlersOf<"notifications">;
