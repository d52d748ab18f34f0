export * from "./read.ts";
export { startDiscard, startReplay, startRestore } from "./start.ts";
export * from "./steer.ts";
