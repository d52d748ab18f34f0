/** Tests a restart on the same databases after every numeric setting and several other settings have changed. */

import { describe, expect, it } from "@jest/globals";
import type { Collection } from "mongodb";
import { ERASED, makeIndexes } from "#backbone/support";
import { createWorld } from "#harness/cluster";
import { startProduct } from "#harness/product";
import { waitFor } from "#harness/waits";
import type { Env } from "#shared/settings/env";
import { setUp } from "../../support/fixtures/set-up.ts";

const DAY_S = 24 * 3600;
/** These settings are left unchanged, because they say where a node runs and not how it behaves. */
const PLACEMENT_SETTINGS = ["PORT", "METRICS_PORT", "NODES"];

/**
 * Returns settings in which each number is increased by one. Also changes the other settings for which a different
 * value works on the same servers.
 */
function changeSettings(env: Env): Partial<Env> {
  const numbers = Object.entries(env).filter(
    ([name, value]) => typeof value === "number" && !PLACEMENT_SETTINGS.includes(name),
  );
  const more = Object.fromEntries(
    numbers.map(([name, value]) => [name, (value as number) + 1]),
  );
  const texts: Partial<Env> = {
    SEARCH_LANGUAGES: ["fr", "none"],
    PUSH_HOSTS: ["push.example.com"],
    CORS_ORIGINS: ["https://example.com"],
    JWT_ISSUER: "others",
    JWT_AUDIENCE: "others-api",
    ADMIN_EMAIL: "other@example.com",
    ADMIN_PASSWORD: "another horse battery",
    PUBLIC_URL: "https://api.example.com",
    TRUST_PROXY: true,
  };
  return { ...more, ...texts };
}

const world = await setUp(async (defer) => {
  const world = await createWorld();
  defer(() => world.dispose());
  const { broker } = await startProduct(world);
  await broker.stop();
  return world;
});

describe("a restart with changed settings", () => {
  const readTtlSeconds = async (
    database: string,
    collection: string,
  ): Promise<number[]> => {
    const indexes = await world.client
      .db(`${world.env.DB_PREFIX}_${database}`)
      .collection(collection)
      .indexes();
    return indexes.flatMap(({ expireAfterSeconds }) => expireAfterSeconds ?? []);
  };

  it("the product starts, and its TTL indexes follow the new retention settings", async () => {
    expect(await readTtlSeconds("tickets", "inbox")).toEqual([30 * DAY_S]);
    const { rest } = await startProduct(world, { env: changeSettings(world.env) });
    await waitFor(async () => (await fetch(`${rest.url}/health/ready`)).ok, {
      message: "the product to be ready",
    });
    for (const service of ["tickets", "iam", "search"])
      for (const collection of ["inbox", "attempts", ERASED])
        expect(await readTtlSeconds(service, collection)).toEqual([31 * DAY_S]);
    expect(await readTtlSeconds("analytics", "events")).toEqual([91 * DAY_S]);
  });

  it("`makeIndexes` changes an index's TTL, adds a new index, and leaves the other indexes unchanged", async () => {
    const collection: Collection = world.client
      .db(`${world.env.DB_PREFIX}_index`)
      .collection("things");
    await makeIndexes(collection, [
      { key: { at: 1 }, expireAfterSeconds: 60 },
      { key: { name: 1 }, unique: true },
    ]);
    await makeIndexes(collection, [
      { key: { at: 1 }, expireAfterSeconds: 90 },
      { key: { name: 1 }, unique: true },
      { key: { owner: 1 } },
    ]);
    const indexes = await collection.indexes();
    expect(
      indexes.map(({ key, expireAfterSeconds, unique }) => ({
        key,
        expireAfterSeconds,
        unique,
      })),
    ).toEqual([
      { key: { _id: 1 } },
      { key: { at: 1 }, expireAfterSeconds: 90 },
      { key: { name: 1 }, unique: true },
      { key: { owner: 1 } },
    ]);
  });
});
