export * from "./availability.ts";
export * from "./create-resource.ts";
export * from "./get-resource.ts";
export * from "./list-resources.ts";
export * from "./update-resource.ts";
