/** Tests how handling times are counted, and how percentiles are estimated from them. */
import { expect, it, jest } from "@jest/globals";
import { Traffic } from "../../../mixins/base/util/process/traffic.ts";
import {
  countDuration,
  estimatePercentile,
} from "../../../mixins/base/util/values/durations.ts";
import { ConsumerMeter } from "../../../mixins/consumer/consumer-meter.ts";

function toHistogram(times) {
  const durations = {};
  for (const ms of times) countDuration(durations, ms);
  return durations;
}

it.each([20, 45, 333, 1_500, 60_000])(
  "a duration of %i ms is estimated within 10%%",
  (ms) => {
    expect(Math.abs(estimatePercentile([toHistogram([ms])], 0.5) / ms - 1)).toBeLessThan(
      0.1,
    );
  },
);

it("a percentile of several nodes weighs each node by its number of events", () => {
  const nodes = [toHistogram(Array(6).fill(1_024)), toHistogram(Array(94).fill(4)), {}];
  const percentiles = [0.5, 0.94, 0.95].map((share) => estimatePercentile(nodes, share));
  expect(percentiles).toEqual([4, 4, 1_024]);
  expect(estimatePercentile([{}], 0.5)).toBeNull();
});

it("a node reports only the handling times of the last minute", () => {
  const [traffic, start] = [new Traffic(), performance.now()];
  traffic.add("mail", "handled", 1, "order.placed", 512);
  traffic.measure(start + 10_000);
  traffic.add("mail", "handled", 1, "order.placed", 8);
  expect(traffic.measure(start + 80_000)[0].durations).toEqual(toHistogram([8]));
});

it("an event's handling time has its batch's commit, but not the other handlers of the batch", () => {
  const traffic = new Traffic();
  const backbone = {
    activity: { traffic },
    metrics: { observe() {}, increment() {} },
    clock: () => new Date(),
    registry: { event: () => true },
  };
  const toItem = (eventType, handlerMs) => ({
    event: { eventType, timestamp: new Date() },
    handler: {},
    timing: { handlerMs },
  });
  const now = jest.spyOn(performance, "now").mockReturnValue(514);
  new ConsumerMeter(backbone, "mail").onCommitted(
    [toItem("fast", 2), toItem("slow", 506)],
    0,
  );
  now.mockRestore();
  const rates = traffic.measure().filter(({ figure }) => figure === "handled");
  expect(rates.map(({ durations }) => estimatePercentile([durations], 0.5))).toEqual([
    8, 512,
  ]);
});
