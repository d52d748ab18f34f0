export * from "./create-unit.ts";
export * from "./list-units.ts";
export * from "./units-of.ts";
export * from "./update-unit.ts";
