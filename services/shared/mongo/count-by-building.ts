import type { Collection, Document, Filter } from "mongodb";

/**
 * Counts the matching documents of each of these buildings with one command.
 * @returns a function that gives a building's count
 */
export async function countByBuilding<T extends Document>(
  collection: Collection<T>,
  buildingIds: readonly string[],
  filter: NoInfer<Filter<T>>,
): Promise<(buildingId: string) => number> {
  const rows = await collection
    .aggregate<{ _id: string; count: number }>([
      { $match: { buildingId: { $in: buildingIds }, ...filter } },
      { $group: { _id: "$buildingId", count: { $sum: 1 } } },
    ])
    .toArray();
  const counts = new Map(rows.map(({ _id, count }) => [_id, count]));
  return (buildingId) => counts.get(buildingId) ?? 0;
}
