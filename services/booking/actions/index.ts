export * from "../bookings/actions/index.ts";
export * from "../feeds/actions/index.ts";
export * from "../pictures/actions/index.ts";
export * from "../resources/actions/index.ts";
export * from "../series/actions/index.ts";
export * from "../waiting/actions/index.ts";
export * from "./export-person.ts";
export * from "./list-holdings.ts";
