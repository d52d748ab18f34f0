export * from "./create-building.ts";
export * from "./find-buildings.ts";
export * from "./get-building.ts";
export * from "./list-buildings.ts";
export * from "./lookups.ts";
export * from "./update-building.ts";
