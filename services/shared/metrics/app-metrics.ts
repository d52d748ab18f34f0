/** What the application adds to the backbone's metrics. */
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

/** The options of `Metrics` for a node with these contracts. */
export const metricOptionsOf = (
  contracts: readonly Contract[],
): { prefix: string; tables: MetricTable[] } => ({
  prefix: "residents_",
  tables: [
    REQUEST_METRICS,
    ...contracts.flatMap(({ metrics }) => (metrics ? [metrics] : [])),
  ],
});

type RequestLabels = Readonly<Partial<Record<string, string | number>>>;

/** The requests in the console's charts. Those of operators are left out, or the console would measure itself. */
export const REQUESTS_OF_PEOPLE = {
  histogram: "http.request.seconds",
  isCounted: ({ route = "" }: RequestLabels): boolean =>
    String(route).startsWith("/api/") && !String(route).includes("/ops/"),
  isFailure: ({ status }: RequestLabels): boolean => String(status).startsWith("5"),
} as const;
