/** Tests the one-second cache of authenticated users and their rights. */
import { afterEach, beforeEach, describe, expect, it, jest } from "@jest/globals";
import { ActorCache } from "../../../services/iam/sessions/actor-cache.ts";

const ann = { userId: "ann" };
const date = new Date();
let now = 0;
beforeEach(() => void jest.spyOn(performance, "now").mockImplementation(() => now));
afterEach(() => jest.restoreAllMocks());

async function loadWithInterference(interfere) {
  const cache = new ActorCache();
  const loading = cache.load("token", date, async () => ann);
  interfere(cache);
  expect(await loading).toBe(ann);
  return cache;
}

describe("ActorCache", () => {
  it("an entry expires one second after its load started", async () => {
    const cache = await loadWithInterference(() => {
      now += 999;
    });
    expect(cache.get("token", date)).toBe(ann);
    now += 1;
    expect(cache.get("token", date)).toBeUndefined();
  });

  it("an entry expires when the clock jumps ahead, and is not extended when the clock jumps back", async () => {
    const cache = await loadWithInterference(() => {});
    const get = (ms) => cache.get("token", new Date(+date + ms));
    expect([get(999), get(1_000)]).toEqual([ann, undefined]);
    now += 1_000;
    expect(get(-60_000)).toBeUndefined();
  });

  it.each(["drop", "clear"])(
    "does not cache a load during which %s() was called",
    async (change) => {
      const cache = await loadWithInterference((loadingCache) =>
        loadingCache[change]("ann"),
      );
      expect(cache.get("token", date)).toBeUndefined();
      await cache.load("token", date, async () => ann);
      expect(cache.get("token", date)).toBe(ann);
    },
  );
});
