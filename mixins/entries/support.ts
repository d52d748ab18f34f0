/** The entry point `/support`, with the class `Metrics`, which collects metrics without Moleculer's registry. */

export { Metrics } from "../base/telemetry/metrics.ts";
