/** Waiting for a quiet system, and a service tested by itself. */

export { type Isolated, type IsolateOptions, isolate } from "../testing/isolate.ts";
export { NotSettledError, type SettleOptions, settled } from "../testing/settled.ts";
