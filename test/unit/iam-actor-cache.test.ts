import { mock } from "node:test";
import { afterEach, beforeEach, describe, expect, it } from "@jest/globals";
import { ActorCache } from "../../services/iam/sessions/actor-cache.ts";

const ann = { userId: "ann" };
let now = 0;
beforeEach(() => void mock.method(performance, "now", () => now));
afterEach(() => mock.restoreAll());

async function loadedDuring(happen) {
  const cache = new ActorCache();
  const loading = cache.load("token", async () => ann);
  happen(cache);
  expect(await loading).toBe(ann);
  return cache;
}

describe("the cache of callers", () => {
  it("keeps rights for a second from the start of their read", async () => {
    const cache = await loadedDuring(() => {
      now += 999;
    });
    expect(cache.get("token")).toBe(ann);
    now += 1;
    expect(cache.get("token")).toBeUndefined();
  });

  it.each(["drop", "clear"])("keeps no read that a %s has overtaken", async (change) => {
    const cache = await loadedDuring((one) => one[change]("ann"));
    expect(cache.get("token")).toBeUndefined();
    await cache.load("token", async () => ann);
    expect(cache.get("token")).toBe(ann);
  });
});
