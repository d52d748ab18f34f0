/**
 * The entry point `/support`, with the class `Metrics`, which collects metrics without Moleculer's registry. Don't add
 * new exports here.
 */

export { Metrics } from "../telemetry/metrics.ts";

// Deprecated exports of earlier releases.

export * from "../compat/support.ts";
// This interface is exported by name, because TypeScript's declaration merging does not work through `export *`.
export type { /** @deprecated */ MetricTypes } from "../telemetry/metric-table.ts";
