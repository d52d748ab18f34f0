export * from "../find/actions/index.ts";
export * from "../overview/actions/index.ts";
export * from "../start/actions/index.ts";
export * from "./export-person.ts";
export * from "./missed.ts";
export * from "./since.ts";
