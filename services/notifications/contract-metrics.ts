/** The metrics of the notifications service. */
import type { MetricsOf, MetricTable } from "#backbone/support";

export const metrics = {
  "channel.attempts.total": {
    type: "counter",
    labels: ["channel", "outcome"],
    description:
      "Attempts to send an e-mail, text message or push through a provider: sent, outage, throttled, refused, address_dead.",
  },
  "channel.failures": {
    type: "gauge",
    shared: true,
    labels: ["channel"],
    description:
      "Messages that failed permanently in the last hour and were not sent again. Those to invalid addresses are not counted.",
  },
} as const satisfies MetricTable;

declare module "#backbone/support" {
  interface MetricTypes extends MetricsOf<typeof metrics> {}
}
