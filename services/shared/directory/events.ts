/**
 * The events that carry the names of people, units and buildings. A service that stores copies of names adds these
 * events to `consumes`, and handles them with `createNameHandlers`.
 */
export const NAME_EVENTS = [
  "user.created",
  "user.updated",
  "building.created",
  "building.updated",
  "unit.created",
  "unit.updated",
] as const;
