/** Loads the duplicates that were merged into tickets, to show them to the people who work on those tickets. */
import type { Static } from "typebox";
import type { NameContext } from "#shared/directory/names";
import { loadTicketNames } from "../names.ts";
import { tickets } from "../repository.ts";
import type { DuplicateSchema } from "../schemas.ts";
import { viewDuplicate } from "../views.ts";

/**
 * Loads the duplicates of all these main tickets with one query.
 * @returns a function that returns the duplicates of one main ticket, sorted by number
 */
export async function loadDuplicates(
  context: NameContext,
  mainIds: readonly string[],
): Promise<(mainId: string) => Static<typeof DuplicateSchema>[]> {
  const duplicates = await tickets(context.store.db)
    .find({ "mergedInto.id": { $in: [...mainIds] } }, { projection: { desk: 0 } })
    .toArray();
  const names = await loadTicketNames(context, duplicates);
  const duplicatesByMainId = Map.groupBy(
    duplicates.toSorted((a, b) => a.number - b.number),
    ({ mergedInto }) => mergedInto?.id,
  );
  return (mainId) =>
    (duplicatesByMainId.get(mainId) ?? []).map((duplicate) =>
      viewDuplicate(duplicate, names),
    );
}
