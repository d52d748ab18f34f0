export * from "./disabled-addresses.ts";
export * from "./failed.ts";
export * from "./list-building-deliveries.ts";
export * from "./list-deliveries.ts";
export * from "./restore-address.ts";
