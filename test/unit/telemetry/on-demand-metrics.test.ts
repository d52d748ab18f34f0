/** Tests that metric samplers which query a server run only when the metrics are read. */
import { setImmediate } from "node:timers/promises";
import { afterEach, beforeEach, expect, it, jest } from "@jest/globals";
import { Metrics } from "#backbone/support";

beforeEach(() => {
  jest.useFakeTimers();
});
afterEach(() => jest.useRealTimers());

async function advanceSeconds(seconds: number): Promise<void> {
  for (let n = 0; n < seconds; n++) {
    jest.advanceTimersByTime(1_000);
    await setImmediate();
  }
}

function startMetrics(readersRefresh: boolean) {
  const metrics = new Metrics();
  const calls = { always: 0, forReaders: 0 };
  metrics.serveThrough(() => () => {}, { readersRefresh });
  metrics.sample(() => void calls.always++);
  metrics.sampleForReaders(() => void calls.forReaders++);
  metrics.start();
  return { metrics, calls };
}

it("on-demand metrics are sampled only when they are read, and only once for reads in quick succession", async () => {
  const { metrics, calls } = startMetrics(true);
  await advanceSeconds(15);
  expect(calls).toEqual({ always: 3, forReaders: 0 });
  await metrics.refresh();
  await metrics.refresh();
  expect(calls.forReaders).toBe(1);
  await advanceSeconds(5);
  await metrics.refresh();
  expect(calls.forReaders).toBe(2);
});

it("on-demand metrics are sampled every 5 s if refreshing on read is turned off", async () => {
  const { calls } = startMetrics(false);
  await advanceSeconds(15);
  expect(calls).toEqual({ always: 3, forReaders: 3 });
});

it("a refresh does not wait for a sampler that hangs or fails", async () => {
  const { metrics, calls } = startMetrics(true);
  metrics.sampleForReaders(() => new Promise(() => {}));
  metrics.sampleForReaders(() => Promise.reject(new Error("away")));
  const refreshing = metrics.refresh();
  await advanceSeconds(1);
  await expect(refreshing).resolves.toBeUndefined();
  expect(calls.forReaders).toBe(1);
});
