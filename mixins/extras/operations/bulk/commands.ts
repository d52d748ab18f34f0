export * from "./control.ts";
export * from "./read.ts";
export { startDiscard, startReplay, startRestore } from "./start.ts";
