/** Metrics for another registry. This entry gets nothing new. */

export { Metrics } from "../telemetry/metrics.ts";

// Deprecated exports of earlier releases.

export * from "../compat/support.ts";
// By name, because declarations can't be merged through `export *`.
export type { /** @deprecated */ MetricTypes } from "../telemetry/metric-table.ts";
