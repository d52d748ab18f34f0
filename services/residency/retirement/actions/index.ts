export * from "./retire-building.ts";
export * from "./retire-unit.ts";
