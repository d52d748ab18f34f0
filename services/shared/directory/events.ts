/**
 * Events with the names of people, units and buildings. Services that store names add them to `consumes`, and use
 * `followNames` as handlers.
 */
export const NAME_EVENTS = [
  "user.created",
  "user.updated",
  "building.created",
  "building.updated",
  "unit.created",
  "unit.updated",
] as const;
