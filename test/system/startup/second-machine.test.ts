/** Tests several `npm start` instances on the same servers, each with its own name and a subset of the services. */
import { readdirSync } from "node:fs";
import { join } from "node:path";
import { expect, it } from "@jest/globals";
import { NODE_READY_TIMEOUT_MS } from "#harness/node-process";
import { npmStart } from "#harness/npm-start";
import { ADMIN, allServices, Rest } from "#harness/product";
import { createUniquePrefix, createVhost, testServers } from "#harness/servers";
import { deferPerTest } from "../../support/fixtures/set-up.ts";

const defer = deferPerTest();

it("the start fails if SERVICES names only disabled services", async () => {
  const started = npmStart({ SERVICES: "ai", OPTIONAL_SERVICES: "none" });
  defer(() => started.dispose());
  expect(await started.exited(NODE_READY_TIMEOUT_MS)).toBe(1);
  expect(started.output()).toMatch(/SERVICES names only ai, .+; remedy/);
});

it("each machine starts the services listed in SERVICES under its own NODE_ID, and waits for the other machines", async () => {
  const vhost = await createVhost();
  defer(() => vhost.dispose());
  const shared = {
    MONGO_URL: testServers().mongoUrl,
    AMQP_URL: vhost.amqpUrl,
    DB_PREFIX: createUniquePrefix(),
    ADMIN_PASSWORD: ADMIN.password,
    PORT: "0",
    METRICS_PORT: "0",
  };
  const start = (settings: Record<string, string>) => {
    const started = npmStart({ ...shared, ...settings });
    defer(() => started.dispose());
    return started;
  };
  const worker = start({ NODE_ID: "worker", SERVICES: "search", NODES: "2" });
  await worker.said(/^ready http/m, NODE_READY_TIMEOUT_MS);
  const front = start({ NODE_ID: "front", SERVICES: "gateway", NODES: "2" });
  await front.said(/iam is down.+start the other machines/, NODE_READY_TIMEOUT_MS);
  expect(front.output()).not.toMatch(/^ready /m);

  const others = allServices.filter((name) => !["gateway", "search"].includes(name));
  await start({ SERVICES: others.join() }).said(/^ready http/m, NODE_READY_TIMEOUT_MS);
  await front.said(/^ready http/m, NODE_READY_TIMEOUT_MS);
  const rest = new Rest(String(front.run()?.url));
  const { body } = await rest.as(await rest.admin()).get("/ops/nodes");
  expect(body.items.map(({ id }) => id).sort()).toEqual([
    "front",
    "node-1",
    "worker",
    "worker.2",
  ]);
  expect(readdirSync(join(worker.dataDir, "logs"))).toEqual(["node-1.log", "node-2.log"]);
});
