/** Tests the gateway's request timeout, and the uploads that are exempt from it. */

import { createHash, randomBytes } from "node:crypto";
import { setTimeout as delay } from "node:timers/promises";
import { describe, expect, it } from "@jest/globals";
import Type from "typebox";
import { createWorld, getGatewayUrl } from "#harness/cluster";
import { action, defineContract } from "#shared/contract";
import { domainOf } from "#shared/domain/domain";
import { readAll } from "#shared/files/stream";
import { buildTableBody } from "#shared/tables/schemas";
import gateway from "../../../services/gateway/gateway.service.ts";
import { setUp } from "../../support/fixtures/set-up.ts";
import { allowServerErrors } from "../../support/server-errors.ts";

const REQUEST_TIMEOUT_MS = 200;
const computeSha256 = (bytes) => createHash("sha256").update(bytes).digest("hex");

const slow = defineContract({
  service: "slow",
  summary: "Takes longer than a request may.",
  events: {},
  consumes: [],
  actions: {
    ask: action({
      summary: "Takes JSON",
      access: "public",
      params: {},
      rest: { method: "POST", path: "/questions" },
    }),
    forward: action({
      summary: "Calls an action that times out",
      access: "public",
      params: {},
      rest: { method: "POST", path: "/forwards" },
    }),
    list: action({
      summary: "Takes a spreadsheet",
      access: "public",
      params: { file: Type.String() },
      result: Type.Object({ file: Type.String() }),
      rest: { method: "POST", path: "/lists", textBody: buildTableBody(1_000) },
    }),
    take: action({
      summary: "Takes a file",
      access: "public",
      params: { sha256: Type.String() },
      result: Type.Object({ told: Type.String(), found: Type.String() }),
      rest: { method: "POST", path: "/files", upload: { maxBytes: 3_000_000 } },
    }),
  },
});
const slowAction = (name, work) => ({
  name,
  run: async (context) => {
    await delay(5 * REQUEST_TIMEOUT_MS);
    return work(context);
  },
});
const actions = {
  ask: slowAction("ask", () => ({})),
  forward: { name: "forward", run: ({ call }) => call("slow.ask", {}, { timeout: 1 }) },
  list: slowAction("list", ({ params }) => params),
  take: slowAction("take", async ({ params, upload }) => ({
    told: params.sha256,
    found: computeSha256(await readAll(upload)),
  })),
};

const post = await setUp(async (defer) => {
  const world = await createWorld();
  defer(() => world.dispose());
  const broker = await world.startBroker({
    contracts: [slow],
    services: [domainOf(slow, { actions }), gateway],
    env: { REQUEST_TIMEOUT_MS },
  });
  return (path, type, body, headers = {}) =>
    fetch(`${getGatewayUrl(broker)}/api/v1${path}`, {
      method: "POST",
      headers: { "content-type": type, ...headers },
      body,
    });
});

describe("requests that exceed REQUEST_TIMEOUT_MS", () => {
  it.each([
    ["/questions", {}],
    ["/questions", { "idempotency-key": "key-1" }],
    ["/forwards", {}],
  ])(
    "a JSON request to %s with %j fails with 503 COMMIT_UNKNOWN, because its change may have been saved",
    async (path, headers) => {
      allowServerErrors(503);
      const response = await post(path, "application/json", "{}", headers);
      expect(response.status).toBe(503);
      expect(await response.json()).toMatchObject({ code: "COMMIT_UNKNOWN" });
    },
  );

  it.each(["application/octet-stream", "application/json"])(
    "a file upload sent as %s does not time out, and arrives complete with its SHA-256",
    async (type) => {
      const file = randomBytes(2_500_000);
      const response = await post("/files", type, file);
      expect(await response.json()).toEqual({
        told: computeSha256(file),
        found: computeSha256(file),
      });
    },
  );

  it("a CSV upload does not time out", async () => {
    const response = await post("/lists", "text/csv", "unit\n1a");
    expect(await response.json()).toEqual({ file: btoa("unit\n1a") });
  });
});
