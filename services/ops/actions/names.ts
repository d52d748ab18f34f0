import { implement } from "#shared/domain/implement";

/** Names are optional: if their owner is unavailable, the id remains. */
export const names = implement("ops.names", async ({ params: { ids }, call }) => {
  const [people, buildings] = await Promise.all([
    call("iam.displayNames", { userIds: ids }).catch(() => ({ names: [] })),
    call("residency.placeNames", { buildingIds: ids }).catch(() => ({ names: [] })),
  ]);
  const named = (found: typeof people.names, kind: "person" | "building") =>
    found.flatMap(({ id, name }) => (name === null ? [] : [{ id, kind, name }]));
  return {
    items: [...named(people.names, "person"), ...named(buildings.names, "building")],
  };
});
