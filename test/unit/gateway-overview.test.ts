/** The Overview's samplers and streams, on a clock that the test moves. */
import { mock } from "node:test";
import { setImmediate } from "node:timers/promises";
import { afterEach, beforeEach, describe, expect, it } from "@jest/globals";
import { ForbiddenError, UnavailableError } from "#backbone/basics";
import { OverviewHub } from "../../services/gateway/streams/overview-hub.ts";
import { SharedSampler } from "../../services/gateway/streams/shared-sampler.ts";
import { FakeLine } from "../support/fake-line.ts";

beforeEach(() => {
  mock.timers.enable({ apis: ["setTimeout", "setInterval", "Date"] });
  mock.method(performance, "now", () => Date.now());
});
afterEach(() => mock.reset());

const STEP_MS = 50;
async function pass(ms: number): Promise<void> {
  await setImmediate();
  for (let passed = 0; passed < ms; passed += STEP_MS) {
    mock.timers.tick(STEP_MS);
    await setImmediate();
  }
}

function heardFrom(sampler: SharedSampler): string[] {
  const heard: string[] = [];
  sampler.listen((sample) => heard.push(sample));
  return heard;
}

/** Its samples are <1>, <2> and so on. */
function counter(takesMs = 0) {
  let count = 0;
  const read = mock.fn(async () => {
    if (takesMs > 0) await new Promise((resolve) => setTimeout(resolve, takesMs));
    return `<${++count}>`;
  });
  return { read, sampler: new SharedSampler(read, 5_000) };
}

describe("a sampler", () => {
  it("reads once for all listeners, and gives a new one the latest sample", async () => {
    const { sampler } = counter();
    const first = heardFrom(sampler);
    await pass(6_000);
    const late = heardFrom(sampler);
    await pass(5_000);
    expect(first).toEqual(["<1>", "<2>", "<3>"]);
    expect(late).toEqual(["<2>", "<3>"]);
  });

  it.each([50, 200])(
    "reads and keeps nothing once the last listener has left after %i ms",
    async (ms) => {
      const { sampler, read } = counter(100);
      const leave = sampler.listen(() => {});
      await pass(ms);
      leave();
      await pass(60_000);
      expect(read.mock.callCount()).toBe(1);
      const next = heardFrom(sampler);
      await pass(100);
      expect(next).toEqual(["<2>"]);
    },
  );

  it("never reads twice at once, and rests after a slow read", async () => {
    const { sampler, read } = counter(3_000);
    sampler.listen(() => {})();
    sampler.listen(() => {});
    await pass(18_000 - STEP_MS);
    expect(read.mock.callCount()).toBe(1);
    await pass(STEP_MS);
    expect(read.mock.callCount()).toBe(2);
  });
});

describe("a stream of the Overview", () => {
  function watch() {
    const authorize = mock.fn(async () => {});
    const hung = new SharedSampler(() => new Promise(() => {}), 5_000);
    const hub = new OverviewHub({
      samplers: { hung, good: counter().sampler },
      authorize,
    });
    const line = new FakeLine();
    const actor = { userId: "otto", sessionId: "s", roles: [], memberships: [] };
    hub.open({ line, actor, token: "t", expiresAt: Date.now() + 120_000 }, [
      "hung",
      "good",
    ]);
    return { hub, line, authorize };
  }

  it("sends one part while another hangs", async () => {
    const { line } = watch();
    await pass(5_000);
    expect(line.text).toMatch(/<1><2>$/);
  });

  it("skips samples for a slow reader, and cuts off one that has stopped", async () => {
    const { hub, line } = watch();
    line.isFull = true;
    await pass(11_000);
    line.emit("drain");
    await pass(40_000);
    expect(line.text).toMatch(/<1><4>$/);
    expect([line.destroyed, hub.size]).toEqual([true, 0]);
  });

  it("outlives an outage of iam, but not its token", async () => {
    const { line, authorize } = watch();
    authorize.mock.mockImplementation(() =>
      Promise.reject(new UnavailableError("Away.")),
    );
    await pass(119_000);
    expect(line.writableEnded).toBe(false);
    await pass(1_000);
    expect(line.text).toContain("token_expired");
  });

  it("ends within a minute when the role is lost without an announcement", async () => {
    const { line, authorize } = watch();
    await pass(1_000);
    authorize.mock.mockImplementation(() =>
      Promise.reject(new ForbiddenError("No role.")),
    );
    await pass(60_000);
    expect(line.text).toContain("signed_out");
  });

  it("does not hold up a shutdown, even if nobody reads it", async () => {
    const { hub, line } = watch();
    line.isFull = true;
    await pass(STEP_MS);
    hub.stop();
    expect([line.destroyed, hub.size]).toEqual([true, 0]);
    expect(() => hub.admit("otto")).toThrow("shutting down");
  });
});
