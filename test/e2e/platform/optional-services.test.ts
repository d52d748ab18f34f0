/**
 * Tests an installation that starts without the optional services and adds them later, keeping its data. The tests
 * depend on each other's order.
 */

import { execFile } from "node:child_process";
import { parseEnv, promisify } from "node:util";
import { expect, it } from "@jest/globals";
import { createResources } from "#harness/ground";
import { allServices, createProductWorld, startProduct } from "#harness/product";
import { ROOT } from "#harness/root";
import { billingSettings } from "../../../services/billing/documents/invoices/repository.ts";
import { dockerfile } from "../../support/fixtures/image.ts";
import { setUp } from "../../support/fixtures/set-up.ts";

const SERVICES_ADDED_LATER = ["marketplace", "billing", "ai"];
const ROOM = {
  name: "Sauna",
  kind: "room",
  unit: "hour",
  openingHours: [{ days: [1, 2, 3, 4, 5, 6, 7], from: "08:00", to: "20:00" }],
};
const notInstalled = (service) => ({
  status: 403,
  body: { code: "SERVICE_NOT_INSTALLED", detail: expect.stringContaining(service) },
});

const { world, broker, rest, admin, manager, ann, buildingId, unitId } = await setUp(
  async (defer) => {
    // Uses new databases, because those that a test worker reuses already have the collections of all services.
    const world = await createProductWorld({}, createResources);
    defer(() => world.dispose());
    const { broker, rest } = await startProduct(world, {
      services: allServices.filter((name) => !SERVICES_ADDED_LATER.includes(name)),
      env: { OPTIONAL_SERVICES: ["none"] },
    });
    const admin = await rest.admin();
    const home = await rest.newBuilding(admin, "Lime");
    const ann = await rest.newPerson(admin, "Ann");
    await rest.moveIn(ann, home.manager, home.unitId);
    return { world, broker, rest, admin, ann, ...home };
  },
);
const house = `/buildings/${buildingId}`;
const ticket = { unitId, category: "plumbing", title: "A tap", description: "It drips." };

it("without optional services the product is ready, and creates no queues or databases for them", async () => {
  await rest.ok(201, rest.as(ann).post("/tickets", ticket));
  await rest.settled();
  const health = await (await fetch(`${rest.url}/health/ready`)).json();
  expect(health).toMatchObject({ status: "ready", problems: [] });
  const queues = await rest.ok(200, rest.as(admin).get("/ops/queues"));
  const outboxes = await rest.ok(200, rest.as(admin).get("/ops/relays"));
  const { databases } = await world.client.db().admin().listDatabases({ nameOnly: true });
  const own = databases.filter(({ name }) => name.startsWith(`${world.env.DB_PREFIX}_`));
  const all = JSON.stringify([health, queues.body, outboxes.body, own]);
  expect(all).toContain("tickets.q");
  expect(all).not.toMatch(/[_"](marketplace|billing|ai)[."]/);
});

it("views, data exports and the OpenAPI document still work, and leave out the services that are not installed", async () => {
  const get = async (who, path) => (await rest.ok(200, rest.as(who).get(path))).body;
  expect(await get(manager, "/start")).toMatchObject({ incomplete: false });
  expect(await get(manager, "/find?q=A1")).toMatchObject({ incomplete: false });
  expect((await get(manager, `${house}/people?billing=true`)).items).toHaveLength(1);
  expect(await get(admin, "/ops/dead-letters")).toMatchObject({ unavailable: [] });
  const exported = Object.keys((await get(ann, "/users/me/export")).services);
  expect(exported).toContain("tickets");
  expect(exported).not.toContain("billing");
  expect((await get(ann, "/openapi.json")).paths).not.toHaveProperty([
    "/api/v1/invoices",
  ]);
  expect(await (await fetch(`${rest.url}/console`)).text()).toContain(
    `content="${SERVICES_ADDED_LATER}"`,
  );
});

it("a request that needs a missing service gets SERVICE_NOT_INSTALLED with the service's name", async () => {
  const asManager = rest.as(manager);
  expect(await asManager.get("/listings")).toMatchObject(notInstalled("marketplace"));
  const paid = await asManager.post(`${house}/resources`, { ...ROOM, price: 500 });
  expect(paid).toMatchObject(notInstalled("billing"));
  const { body } = await rest.ok(201, asManager.post(`${house}/resources`, ROOM));
  const priced = await asManager.patch(`/resources/${body.id}`, { price: 500 });
  expect(priced).toMatchObject(notInstalled("billing"));
  const list = await asManager.post(`${house}/import`, "flat;living area\nA2;55", {
    "content-type": "text/csv",
  });
  expect(list.body).toMatchObject({
    units: { added: 1 },
    areas: 0,
    leftOut: [{ code: "AREAS_NEED_BILLING" }],
  });
});

it("the command `doctor` expects no queues for services that are not installed, and no systemd in a container", async () => {
  const { MONGO_URL, AMQP_URL, DB_PREFIX } = world.env;
  const { IN_CONTAINER } = parseEnv(
    /^ENV .*IN_CONTAINER.*/m.exec(dockerfile)[0].split(" ").slice(1).join("\n"),
  );
  const env = { MONGO_URL, AMQP_URL, DB_PREFIX, IN_CONTAINER, GATEWAY_URL: rest.url };
  const { stdout } = await promisify(execFile)(
    process.execPath,
    ["cli/commands/doctor.ts"],
    { cwd: ROOT, env },
  ).catch((error) => error);
  expect(stdout).toMatch(/all \d+ queues are consumed/);
  expect(stdout).toContain("in the container backup");
  expect(stdout).not.toMatch(/systemctl|journalctl|\.timer/);
});

it("optional services that are added later work with the existing buildings and people", async () => {
  await broker.stop();
  const { rest } = await startProduct(world, { services: allServices });
  await rest.settled();
  const asManager = rest.as(manager);
  // Billing must have created settings for the existing building, because views across buildings and the dates of
  // postings depend on them.
  const settings = billingSettings(world.client.db(`${world.env.DB_PREFIX}_billing`));
  expect(await settings.distinct("_id")).toEqual([buildingId]);

  await rest.ok(
    200,
    asManager.patch(`${house}/billing`, {
      currency: "EUR",
      ownerName: "Owners",
      taxId: "DE123456789",
      country: "DE",
      iban: "DE89370400440532013000",
    }),
  );
  const lines = [{ text: "Key", unitPrice: 1_000 }];
  const draft = await rest.ok(
    201,
    asManager.post("/invoices", { buildingId, payerId: ann.id, lines }),
  );
  await rest.ok(200, asManager.post(`/invoices/${draft.body.id}/issue`));
  expect((await rest.as(ann).get("/invoices")).body.items).toHaveLength(1);
  await rest.ok(
    201,
    asManager.post(`${house}/resources`, { ...ROOM, name: "Court", price: 500 }),
  );
  await rest.ok(200, rest.as(ann).get("/listings"));

  const { body } = await rest.ok(201, rest.as(ann).post("/tickets", ticket));
  await rest.settled();
  const results = await asManager.get(
    `/ai/results?subjectType=ticket&subjectId=${body.id}`,
  );
  expect(results.body.items).not.toEqual([]);
  expect((await rest.as(admin).get("/ops/dead-letters")).body.items).toEqual([]);
});

it("startup fails if OPTIONAL_SERVICES omits a service that was installed before", async () => {
  const start = startProduct(world, {
    services: [],
    env: { OPTIONAL_SERVICES: ["marketplace", "ai"] },
  });
  await expect(start).rejects.toThrow("OPTIONAL_SERVICES leaves out billing, which");
});
