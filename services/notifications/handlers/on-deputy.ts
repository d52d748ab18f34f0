/** Tells deputies of managers about their time, and both about its end. */
import type { Handle, HandlersOf, Tx } from "#backbone";
import { excerpt } from "#backbone/basics";
import { buildings } from "../directory/directory.ts";
import { notify } from "../planning/notify.ts";
import { namesOf } from "../repository.ts";

/** Maximum length of the buildings' names, in characters. */
const LONGEST = 200;

async function placeOf(tx: Tx<"notifications">, buildingIds: readonly string[]) {
  const found = await buildings(tx)
    .find({ _id: { $in: [...buildingIds] } }, { sort: { name: 1 } })
    .toArray();
  return {
    buildings: excerpt(found.flatMap(({ name }) => name ?? []).join(", "), LONGEST),
    timeZone: found[0]?.timeZone ?? "UTC",
  };
}

const tellDeputy: Handle<"deputy.created" | "deputy.updated", "notifications"> = async (
  event,
  tx,
) => {
  const { userId, buildingIds, from, to, actorId } = event.payload;
  const name = (await namesOf(tx, [actorId]))(actorId);
  await notify(tx, event, {
    to: [userId],
    template: "deputy_named",
    variables: { name, from, to, ...(await placeOf(tx, buildingIds)) },
    namedId: actorId,
  });
};

export const onDeputy = {
  "deputy.created": tellDeputy,
  "deputy.updated": tellDeputy,
  "deputy.ended": async (event, tx) => {
    const { userId, namedById, buildingIds, actorId } = event.payload;
    const { buildings } = await placeOf(tx, buildingIds);
    await notify(tx, event, {
      to: [userId, namedById ?? userId].filter((id) => id !== actorId),
      template: "deputy_ended",
      variables: { name: (await namesOf(tx, [userId]))(userId), buildings },
      namedId: userId,
    });
  },
} satisfies HandlersOf<"notifications">;
