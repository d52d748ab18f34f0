/** Tests the gateway's responses while writes pile up. */
import { expect, it } from "@jest/globals";
import Type from "typebox";
import { createWorld, getGatewayUrl } from "#harness/cluster";
import { waitFor } from "#harness/waits";
import { action, defineContract } from "#shared/contract";
import { domainOf } from "#shared/domain/domain";
import { MAX_SLOW_WRITES } from "../../../services/gateway/access/overload.ts";
import gateway from "../../../services/gateway/gateway.service.ts";
import { setUp } from "../../support/fixtures/set-up.ts";
import { allowServerErrors } from "../../support/server-errors.ts";
import { newUser } from "../../support/services/actors.ts";

allowServerErrors(503);

const notes = defineContract({
  service: "notes",
  summary: "Stores notes.",
  events: {},
  consumes: [],
  actions: {
    create: action({
      summary: "Store a note",
      access: "user",
      params: { text: Type.String() },
      result: Type.Object({ text: Type.String() }),
      rest: { method: "POST", path: "/notes", dangerIn: ["text"] },
    }),
  },
});
const release = Promise.withResolvers();
const create = {
  name: "create",
  async run({ params, store }) {
    if (params.text === "hang") await release.promise;
    return store.inTransaction(async (tx) => {
      tx.collection("notes").later.insertOne({ ...params });
      return params;
    });
  },
};

const { post, count } = await setUp(async (defer) => {
  const world = await createWorld();
  defer(() => world.dispose());
  const actor = newUser();
  const broker = await world.startBroker({
    contracts: [notes],
    services: [
      domainOf(notes, { actions: { create } }),
      { name: "iam", actions: { authenticate: () => actor } },
      gateway,
    ],
  });
  const post = async (text, key) => {
    const response = await fetch(`${getGatewayUrl(broker)}/api/v1/notes`, {
      method: "POST",
      headers: {
        authorization: "Bearer token",
        "content-type": "application/json",
        ...(key && { "idempotency-key": key }),
      },
      body: JSON.stringify({ text }),
    });
    const retryAfter = response.headers.get("retry-after");
    return { ...(await response.json()), status: response.status, retryAfter };
  };
  const count = (text) =>
    broker.backbone.database("notes").collection("notes").countDocuments({ text });
  return { post, count };
});

it("rejects new writes while others hang, but takes a danger, and tells a repeat what became of its first request", async () => {
  const rejected = {
    status: 503,
    code: "OVERLOADED",
    retryAfter: "2",
    detail: expect.stringContaining("has changed nothing"),
  };
  await post("done", "key-done");
  const hanging = Array.from({ length: MAX_SLOW_WRITES }, (_, n) =>
    post("hang", `key-${n}`),
  );
  await waitFor(async () => (await post("probe")).status === 503, {
    message: "a rejection",
  });

  expect(await post("new")).toMatchObject(rejected);
  expect(await post("new", "key-new")).toMatchObject(rejected);
  expect(await post("done", "key-done")).toMatchObject({ status: 200, text: "done" });
  expect(await post("hang", "key-0")).toMatchObject({ code: "IDEMPOTENCY_KEY_IN_USE" });
  expect(await post("It smells of gas in the kitchen.")).toMatchObject({ status: 200 });

  release.resolve();
  await Promise.all(hanging);
  expect(await Promise.all(["new", "done", "hang"].map(count))).toEqual([
    0,
    1,
    MAX_SLOW_WRITES,
  ]);
  expect(await post("new", "key-new")).toMatchObject({ status: 200, text: "new" });
});
