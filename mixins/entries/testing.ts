/**
 * The entry point `/testing`. `settled` waits until all background work is done, and `isolate` starts one service
 * alone.
 */

export {
  type Isolated,
  type IsolateOptions,
  isolate,
} from "../extras/testing/isolate.ts";
export {
  NotSettledError,
  type SettleOptions,
  settled,
} from "../extras/testing/settled.ts";
