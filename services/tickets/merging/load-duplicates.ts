/** What was merged into tickets, for those who work on them. */
import type { Static } from "typebox";
import type { NameContext } from "#shared/directory/names";
import { namesOfTickets } from "../names.ts";
import { tickets } from "../repository.ts";
import type { DuplicateSchema } from "../schemas.ts";
import { viewDuplicate } from "../views.ts";

/** @returns a function that lists the duplicates of one of these tickets, by number */
export async function loadDuplicates(
  context: NameContext,
  mainIds: readonly string[],
): Promise<(mainId: string) => Static<typeof DuplicateSchema>[]> {
  const found = await tickets(context.store.db)
    .find({ "mergedInto.id": { $in: [...mainIds] } }, { projection: { desk: 0 } })
    .toArray();
  const names = await namesOfTickets(context, found);
  const byMain = Map.groupBy(
    found.toSorted((a, b) => a.number - b.number),
    ({ mergedInto }) => mergedInto?.id,
  );
  return (mainId) => (byMain.get(mainId) ?? []).map((one) => viewDuplicate(one, names));
}
