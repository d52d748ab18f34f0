export * from "../delivery/actions/index.ts";
export * from "../mail/actions/index.ts";
export * from "../preferences/actions/index.ts";
export * from "./export-person.ts";
export * from "./list.ts";
export * from "./read.ts";
