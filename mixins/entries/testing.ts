/**
 * The entry point `/testing`. `settled` waits until all background work is done, and `isolate` starts one service
 * alone.
 */

export { type Isolated, type IsolateOptions, isolate } from "../testing/isolate.ts";
export { NotSettledError, type SettleOptions, settled } from "../testing/settled.ts";
