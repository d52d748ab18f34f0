/** Tests the samplers and live streams of the console's Overview page, with a fake clock. */
import { setImmediate } from "node:timers/promises";
import { afterEach, beforeEach, describe, expect, it, jest } from "@jest/globals";
import { ForbiddenError, UnavailableError } from "#backbone/basics";
import { OverviewHub } from "../../../services/gateway/streams/overview-hub.ts";
import { SharedSampler } from "../../../services/gateway/streams/shared-sampler.ts";
import { FakeLine } from "../../support/fake-line.ts";

beforeEach(() => {
  jest.useFakeTimers();
});
afterEach(() => jest.useRealTimers());

const STEP_MS = 50;
async function advanceTime(ms: number): Promise<void> {
  await setImmediate();
  for (let passed = 0; passed < ms; passed += STEP_MS) {
    jest.advanceTimersByTime(STEP_MS);
    await setImmediate();
  }
}

function collectSamples(sampler: SharedSampler): string[] {
  const samples: string[] = [];
  sampler.listen((sample) => samples.push(sample));
  return samples;
}

/** Creates a sampler whose samples are `<1>`, `<2>` and so on. */
function createCountingSampler(readDurationMs = 0) {
  let count = 0;
  const read = jest.fn(async () => {
    if (readDurationMs > 0)
      await new Promise((resolve) => setTimeout(resolve, readDurationMs));
    return `<${++count}>`;
  });
  return { read, sampler: new SharedSampler(read, 5_000) };
}

describe("SharedSampler", () => {
  it("takes one sample for all listeners, and gives a new listener the latest sample", async () => {
    const { sampler } = createCountingSampler();
    const first = collectSamples(sampler);
    await advanceTime(6_000);
    const lateListener = collectSamples(sampler);
    await advanceTime(5_000);
    expect(first).toEqual(["<1>", "<2>", "<3>"]);
    expect(lateListener).toEqual(["<2>", "<3>"]);
  });

  it.each([50, 200])(
    "stops reading and drops its sample when the last listener leaves after %i ms",
    async (ms) => {
      const { sampler, read } = createCountingSampler(100);
      const unsubscribe = sampler.listen(() => {});
      await advanceTime(ms);
      unsubscribe();
      await advanceTime(60_000);
      expect(read).toHaveBeenCalledTimes(1);
      const next = collectSamples(sampler);
      await advanceTime(100);
      expect(next).toEqual(["<2>"]);
    },
  );

  it("never runs two reads at once, and pauses longer after a slow read", async () => {
    const { sampler, read } = createCountingSampler(3_000);
    sampler.listen(() => {})();
    sampler.listen(() => {});
    await advanceTime(18_000 - STEP_MS);
    expect(read).toHaveBeenCalledTimes(1);
    await advanceTime(STEP_MS);
    expect(read).toHaveBeenCalledTimes(2);
  });
});

describe("Overview streams", () => {
  function openStream() {
    const authorize = jest.fn(async () => {});
    const hung = new SharedSampler(() => new Promise(() => {}), 5_000);
    const hub = new OverviewHub({
      samplers: { hung, good: createCountingSampler().sampler },
      authorize,
    });
    const line = new FakeLine();
    const actor = { userId: "otto", sessionId: "s", roles: [], memberships: [] };
    hub.open({ output: line, actor, token: "t", expiresAt: Date.now() + 120_000 }, [
      "hung",
      "good",
    ]);
    return { hub, line, authorize };
  }

  it("sends one sampler's data while another sampler hangs", async () => {
    const { line } = openStream();
    await advanceTime(5_000);
    expect(line.text).toMatch(/<1><2>$/);
  });

  it("skips samples for a slow client, and disconnects a client that has stopped reading", async () => {
    const { hub, line } = openStream();
    line.isFull = true;
    await advanceTime(11_000);
    line.emit("drain");
    await advanceTime(40_000);
    expect(line.text).toMatch(/<1><4>$/);
    expect([line.destroyed, hub.size]).toEqual([true, 0]);
  });

  it("a stream stays open while the iam service is down, but ends when the token expires", async () => {
    const { line, authorize } = openStream();
    authorize.mockImplementation(() => Promise.reject(new UnavailableError("Away.")));
    await advanceTime(119_000);
    expect(line.writableEnded).toBe(false);
    await advanceTime(1_000);
    expect(line.text).toContain("token_expired");
  });

  it("a stream ends within a minute after the user loses the required role, even if no event announces it", async () => {
    const { line, authorize } = openStream();
    await advanceTime(1_000);
    authorize.mockImplementation(() => Promise.reject(new ForbiddenError("No role.")));
    await advanceTime(60_000);
    expect(line.text).toContain("signed_out");
  });

  it("at shutdown, a stream is closed even if its client is not reading, and new streams are rejected", async () => {
    const { hub, line } = openStream();
    line.isFull = true;
    await advanceTime(STEP_MS);
    hub.stop();
    expect([line.destroyed, hub.size]).toEqual([true, 0]);
    expect(() => hub.assertCanOpen("otto")).toThrow("shutting down");
  });
});
