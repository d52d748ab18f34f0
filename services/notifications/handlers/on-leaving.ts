/** Tells a building's managers what somebody who has left has left behind. */
import type { HandlersOf, Tx } from "#backbone";
import { findBuilding, findManagers } from "../directory/directory.ts";
import { notify } from "../planning/notify.ts";
import { loadNameLookup } from "../repository.ts";

async function reportCheck(
  event: { eventId: string; payload: { userId: string; buildingId: string } },
  tx: Tx<"notifications">,
  status: string,
): Promise<void> {
  const { userId, buildingId } = event.payload;
  await notify(tx, event, {
    to: await findManagers(tx, buildingId),
    except: userId,
    template: "access_checked",
    variables: {
      building: (await findBuilding(tx, buildingId))?.name ?? "",
      name: (await loadNameLookup(tx, [userId]))(userId),
      status,
    },
    subject: { type: "building", id: buildingId },
    namedId: userId,
  });
}

export const onLeaving = {
  "household.left_behind": async (event, tx) => {
    const { buildingId, unitName: unit } = event.payload;
    await notify(tx, event, {
      to: await findManagers(tx, buildingId),
      template: "household_to_decide",
      variables: { building: (await findBuilding(tx, buildingId))?.name ?? "", unit },
      subject: { type: "building", id: buildingId },
    });
  },
  "deputy.questioned": (event, tx) =>
    reportCheck(event, tx, event.payload.hasEnded ? "term_ended" : "term_doubtful"),
  "booking.leftovers_cancelled": (event, tx) =>
    reportCheck(event, tx, "bookings_cancelled"),
} satisfies HandlersOf<"notifications">;
