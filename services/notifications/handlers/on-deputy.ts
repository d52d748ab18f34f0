/**
 * Notifies a manager's deputy of the period for which they are appointed. When the appointment ends, both the deputy
 * and the manager who appointed them are notified, unless they ended it themselves.
 */
import type { Handle, HandlersOf, Tx } from "#backbone";
import { excerpt } from "#backbone/basics";
import { buildings } from "../directory/directory.ts";
import { notify } from "../planning/notify.ts";
import { loadNameLookup } from "../repository.ts";

/** The maximum length of the list of building names in a notification, in characters. */
const MAX_NAME_LIST_LENGTH = 200;

async function loadBuildingVariables(
  tx: Tx<"notifications">,
  buildingIds: readonly string[],
) {
  const buildingDocs = await buildings(tx)
    .find({ _id: { $in: [...buildingIds] } }, { sort: { name: 1 } })
    .toArray();
  return {
    buildings: excerpt(
      buildingDocs.flatMap(({ name }) => name ?? []).join(", "),
      MAX_NAME_LIST_LENGTH,
    ),
    timeZone: buildingDocs[0]?.timeZone ?? "UTC",
  };
}

const notifyDeputy: Handle<"deputy.created" | "deputy.updated", "notifications"> = async (
  event,
  tx,
) => {
  const { userId, buildingIds, from, to, actorId } = event.payload;
  const name = (await loadNameLookup(tx, [actorId]))(actorId);
  await notify(tx, event, {
    to: [userId],
    template: "deputy_named",
    variables: { name, from, to, ...(await loadBuildingVariables(tx, buildingIds)) },
    namedId: actorId,
  });
};

export const onDeputy = {
  "deputy.created": notifyDeputy,
  "deputy.updated": notifyDeputy,
  "deputy.ended": async (event, tx) => {
    const { userId, namedById, buildingIds, actorId } = event.payload;
    const { buildings } = await loadBuildingVariables(tx, buildingIds);
    await notify(tx, event, {
      to: [userId, namedById ?? userId].filter((id) => id !== actorId),
      template: "deputy_ended",
      variables: { name: (await loadNameLookup(tx, [userId]))(userId), buildings },
      namedId: userId,
    });
  },
} satisfies HandlersOf<"notifications">;
