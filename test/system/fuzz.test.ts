/** Runs a short version of the fuzz tests. `npm run fuzz` runs the full version. */
import { setImmediate } from "node:timers/promises";
import { describe, expect, it } from "@jest/globals";
import { createRegistry } from "#shared/domain/registry";
import { contracts } from "../../services/contracts.ts";
import { findProblem } from "../proof/fuzz/check-response.ts";
import { fuzzConsumer } from "../proof/fuzz/consumer.ts";
import { fuzzDecoder } from "../proof/fuzz/decoder.ts";
import { measureLongestBlock } from "../proof/fuzz/event-loop.ts";
import { fuzzLimits } from "../proof/fuzz/limits.ts";
import { parseOperations } from "../proof/fuzz/operations.ts";
import { openProduct } from "../proof/fuzz/product.ts";
import { fuzzRest } from "../proof/fuzz/rest.ts";
import { setUp } from "../support/fixtures/set-up.ts";

const registry = createRegistry(contracts);
const SEED = 11;
const TIMEOUT_MS = 240_000;

describe("fuzzing the message decoder", () => {
  it("each of 3,000 intact or corrupted messages is decoded or rejected with a known error", async () => {
    const { cases, outcomes, finding } = await fuzzDecoder(registry, 3_000, SEED);
    expect(finding).toBeUndefined();
    expect(cases).toBe(3_000);
    for (const outcome of [
      "event",
      "NOT_JSON",
      "NO_ENVELOPE",
      "UNKNOWN_TYPE",
      "CONTRACT_VIOLATED",
    ])
      expect(outcomes[outcome]).toBeGreaterThan(0);
  });

  it("the fuzzer reports a decoder that rejects intact messages", async () => {
    const emptyRegistry = { ...registry, event: () => undefined };
    expect((await fuzzDecoder(emptyRegistry, 100, SEED)).finding).toMatch(
      /a whole message is refused/,
    );
  });
});

describe("the fuzzer's response checker", () => {
  const schema = {
    type: "object",
    properties: { id: { type: "string" } },
    required: ["id"],
  };
  const content = { "application/json": { schema } };
  const raw = {
    operationId: "x",
    security: [{}],
    requestBody: { content },
    responses: { 200: { content } },
  };
  const [operation] = parseOperations({ paths: { "/x": { post: raw } } });
  const request = {
    method: "POST",
    url: "/x",
    headers: {},
    body: undefined,
    caller: "admin",
    json: undefined,
  };
  const headers = { "content-type": "application/json", "x-request-id": "1" };
  const verdict = (
    status: number,
    body: unknown,
    overrides: object = {},
  ): string | undefined =>
    findProblem(
      operation as NonNullable<typeof operation>,
      { ...request, corruptionKinds: [], ...overrides },
      { status, headers, body: Buffer.from(JSON.stringify(body)), durationMs: 1 },
    );

  it("accepts a response that matches the OpenAPI document", () => {
    expect(verdict(200, { id: "a" })).toBeUndefined();
  });

  it.each([
    ["a failure of the server", 503, {}, {}],
    ["is not documented", 204, {}, {}],
    ["the body does not fit its schema", 200, { id: 1 }, {}],
    ["without a token", 200, { id: "a" }, { caller: "anonymous" }],
    ["that the document forbids", 200, { id: "a" }, { json: { value: {} } }],
  ])('reports the problem "%s"', (fault, status, body, overrides) => {
    expect(verdict(status, body, overrides)).toContain(fault);
  });
});

describe("measuring event loop blocking", () => {
  it("measures the longest synchronous stretch of work, not the total", async () => {
    const work = (ms: number): void => {
      const since = process.threadCpuUsage();
      while (process.threadCpuUsage(since).user < ms * 1_000);
    };
    const [, blockedMs] = await measureLongestBlock(async () => {
      for (let n = 0; n < 20; n++) {
        work(20);
        await setImmediate();
      }
    });
    expect(blockedMs).toBeGreaterThanOrEqual(20);
    expect(blockedMs).toBeLessThan(400);
  });
});

const product = await setUp(async (defer) => {
  const product = await openProduct();
  defer(() => product.world.dispose());
  return product;
});

describe("fuzzing the product", () => {
  it("accepts a registration at its size limits, and rejects a name beyond its limit", async () => {
    // This test opens its own product, because each kind of fuzz run registers the same users.
    const freshProduct = await openProduct();
    const costs = await fuzzLimits({
      ...freshProduct,
      seed: SEED,
      only: "register",
    }).finally(() => freshProduct.world.dispose());
    const listStatuses = (words: string) =>
      costs
        .filter(({ description: what }) => what.includes(words))
        .map(({ status }) => status);
    expect(Math.min(...listStatuses("at its limits"))).toBeLessThan(300);
    expect(listStatuses("displayName past its limit")).toEqual([422]);
    expect(costs.filter(({ status }) => status >= 500)).toEqual([]);
  });

  it(
    "400 random requests get responses that match the OpenAPI document, and never a 5xx",
    async () => {
      const { cases, findings, statuses } = await fuzzRest({
        ...product,
        cases: 400,
        seed: SEED,
      });
      expect(findings).toEqual([]);
      expect(cases).toBeGreaterThanOrEqual(400);
      expect(Object.keys(statuses)).toEqual(
        expect.arrayContaining(["200", "401", "403", "404", "422"]),
      );
    },
    TIMEOUT_MS,
  );

  it(
    "each of 1,000 random messages is handled or becomes a dead letter, and none is lost",
    async () => {
      const { world } = product;
      const { cases, handled, deadLetters, lost } = await fuzzConsumer({
        world,
        registry,
        cases: 1_000,
        seed: SEED,
      });
      expect(lost).toEqual([]);
      expect(handled + deadLetters).toBe(cases);
      expect(Math.min(handled, deadLetters)).toBeGreaterThan(0);
    },
    TIMEOUT_MS,
  );
});
