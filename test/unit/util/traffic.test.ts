/** Tests the per-minute event rates that each node reports. */
import { expect, it } from "@jest/globals";
import { Traffic } from "../../../mixins/base/util/process/traffic.ts";

it("the event rate covers the last minute, and is not extrapolated on a node that has just started", () => {
  // The start is rounded, because with fractions two times a minute apart may differ by slightly less than 60,000 ms.
  const [traffic, start] = [new Traffic(), Math.ceil(performance.now())];
  const rateAt = (seconds) => traffic.measure(start + seconds * 1000)[0]?.perMinute ?? 0;
  traffic.add("mail", "handled", 6);
  expect(rateAt(10)).toBe(6);
  traffic.add("mail", "handled", 2);
  expect([rateAt(40), rateAt(70), rateAt(100)]).toEqual([8, 2, 0].map(closeTo));
  traffic.add("mail", "handled", 4);
  expect(rateAt(220)).toEqual(closeTo(2));
});

it("a traffic report lists a limited number of event types, but each service's total still counts all events", () => {
  const traffic = new Traffic();
  for (let n = 0; n < 5_000; n++) traffic.add("orders", "published", 1, `order.${n}`);
  const rates = traffic.measure();
  expect(rates).toHaveLength(1_001);
  expect(rates.reduce((sum, { perMinute }) => sum + perMinute, 0)).toBe(5_000);
});

it("a service that handles very many event types leaves room for the types that are published", () => {
  const traffic = new Traffic();
  for (let n = 0; n < 5_000; n++) traffic.add("audit", "handled", 1, `visit.${n}`, 1);
  traffic.add("orders", "published", 1, "order.placed");
  expect(traffic.measure().slice(1_000)).toMatchObject([
    { eventType: "", perMinute: 4_000, durations: { 0: 4_000 } },
    { eventType: "order.placed" },
  ]);
});

function closeTo(value) {
  return expect.closeTo(value);
}
