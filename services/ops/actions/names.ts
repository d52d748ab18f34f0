import { implement } from "#shared/domain/implement";

/**
 * Returns the names of the people and buildings with these ids. If the service that knows the people or the buildings
 * is unavailable, those names are left out, and the client shows the plain ids.
 */
export const names = implement("ops.names", async ({ params: { ids }, call }) => {
  const [people, buildings] = await Promise.all([
    call("iam.displayNames", { userIds: ids }).catch(() => ({ names: [] })),
    call("residency.placeNames", { buildingIds: ids }).catch(() => ({ names: [] })),
  ]);
  const toItems = (entries: typeof people.names, kind: "person" | "building") =>
    entries.flatMap(({ id, name }) => (name === null ? [] : [{ id, kind, name }]));
  return {
    items: [...toItems(people.names, "person"), ...toItems(buildings.names, "building")],
  };
});
