/**
 * The entry point `/testing`. `settled` waits until all background work is done, and `isolate` starts services
 * without RabbitMQ.
 */

export {
  type Isolated,
  type IsolatedProcess,
  type IsolateOptions,
  isolate,
} from "../extras/testing/isolate.ts";
export {
  NotSettledError,
  type SettleOptions,
  settled,
} from "../extras/testing/settled.ts";
