/** Declares the metrics that the application adds to the library's own metrics. */
import type { Contract } from "#backbone/contracts";
import { DURATION_BUCKETS, type MetricsOf, type MetricTable } from "#backbone/support";

const REQUEST_METRICS = {
  "action.seconds": {
    type: "histogram",
    labels: ["action", "outcome"],
    description:
      "Duration of an action call: ok, refused (an error of the caller), failed.",
    buckets: DURATION_BUCKETS,
  },
  "http.streams.open": {
    type: "gauge",
    labels: [],
    description:
      "Open connections through which apps receive live changes from this gateway.",
  },
  "http.request.seconds": {
    type: "histogram",
    labels: ["method", "route", "status"],
    description:
      "Duration of a request until the last byte of the response. `route` is the pattern of the path. `status` is 499 if the connection closed before the response began.",
    buckets: DURATION_BUCKETS,
    alsoInMilliseconds: true,
  },
} as const satisfies MetricTable;

declare module "#backbone/support" {
  interface MetricTypes extends MetricsOf<typeof REQUEST_METRICS> {}
}

/**
 * Returns the options for `Metrics`: the prefix of all metric names, and the metrics that the application and these
 * contracts declare.
 */
export const buildMetricOptions = (
  contracts: readonly Contract[],
): { prefix: string; tables: MetricTable[] } => ({
  prefix: "residents_",
  tables: [
    REQUEST_METRICS,
    ...contracts.flatMap(({ metrics }) => (metrics ? [metrics] : [])),
  ],
});

type RequestLabels = Readonly<Partial<Record<string, string | number>>>;

/**
 * Selects the HTTP requests that the charts of the operators' console count. Requests to `/ops/` are left out, because
 * the console would otherwise measure its own requests.
 */
export const API_REQUESTS = {
  histogram: "http.request.seconds",
  isCounted: ({ route = "" }: RequestLabels): boolean =>
    String(route).startsWith("/api/") && !String(route).includes("/ops/"),
  isFailure: ({ status }: RequestLabels): boolean => String(status).startsWith("5"),
} as const;
