/** Tests docs/contributors/recipes.md by following it in a copy of this repository, whose tests must then pass. */
import { execFile } from "node:child_process";
import {
  cpSync,
  existsSync,
  globSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  renameSync,
  rmSync,
  symlinkSync,
  writeFileSync,
} from "node:fs";
import { tmpdir } from "node:os";
import { join, relative } from "node:path";
import { promisify } from "node:util";
import { describe, expect, it } from "@jest/globals";
import amqp from "amqplib";
import { newId } from "#backbone/basics";
import { createWorld } from "#harness/cluster";
import { startNode } from "#harness/node-process";
import { allServices } from "#harness/product";
import { ROOT } from "#harness/root";
import { testServers } from "#harness/servers";
import { waitFor } from "#harness/waits";
import {
  addToContainer,
  addToContracts,
  DEPLOYMENT_EDITS,
  replaceTemplateNames,
} from "../../../scripts/new-domain/create-domain.ts";
import { applyDiffs } from "../../../scripts/released/recipes.ts";
import { setUp } from "../../support/fixtures/set-up.ts";

/** What a fresh checkout does not have. */
const NOT_COPIED =
  /^(\.(git|data|env|scratch)|coverage|release|portal\/built)$|\b(dist|node_modules)$/;
/** The tests that look at all domains or channels, apart from the unit tests that `listTestsOfAllDomains` finds by their imports. */
const TESTS_OF_ALL_DOMAINS = [
  "test/arch/*.test.ts",
  "test/unit/notifications/planning.test.ts",
  "test/e2e/gateway/field-validation.test.ts",
  "test/e2e/platform/{authorization,erased-texts,erasure,ticket-journey,tracing}.test.ts",
];
const names = { plural: "parcels", singular: "parcel" };
const ADDED_SERVICES = ["inspections", "parcels"];

const listTestsOfAllDomains = (): string[] => [
  ...globSync(TESTS_OF_ALL_DOMAINS, { cwd: ROOT }),
  ...globSync("test/unit/**/*.test.ts", { cwd: ROOT }).filter((file) =>
    /(services\/contracts|missing-texts|current-surface|last-release-breaks)\.ts"/.test(
      readFileSync(join(ROOT, file), "utf8"),
    ),
  ),
];

/** Returns the command's output, or throws it if the command fails. */
async function sh(cwd: string, command: string, ...args: string[]): Promise<string> {
  try {
    return (await promisify(execFile)(command, args, { cwd })).stdout;
  } catch (error) {
    const { stdout, stderr } = error as { stdout: string; stderr: string };
    throw new Error(`${stdout}\n${stderr}`);
  }
}
const node = (cwd: string, script: string, ...args: string[]) =>
  sh(cwd, process.execPath, script, ...args);

const { copy, said } = await setUp(async (defer) => {
  const copy = mkdtempSync(join(tmpdir(), "new-domain-"));
  defer(() => rmSync(copy, { recursive: true }));
  cpSync(ROOT, copy, {
    recursive: true,
    filter: (path) => !NOT_COPIED.test(relative(ROOT, path)),
  });
  symlinkSync(join(ROOT, "node_modules"), join(copy, "node_modules"));
  const said = await node(copy, "scripts/new-domain/new-domain.ts", "parcels");
  const recipes = readFileSync(join(ROOT, "docs/contributors/recipes.md"), "utf8");
  const touched = applyDiffs(recipes, join(copy, "services"));
  // The first recipe describes these edits in words.
  for (const [name, edit] of Object.entries(DEPLOYMENT_EDITS)) {
    const file = join(copy, name);
    writeFileSync(file, edit(readFileSync(file, "utf8"), { plural: "inspections" }));
  }
  await sh(copy, "node_modules/.bin/biome", "check", "--write", ...touched);
  await sh(copy, "npm", "run", "messages");
  await node(copy, "scripts/docs/generate-docs.ts");
  await node(copy, "scripts/docs/generate-docs.ts", "--contracts");
  return { copy, said };
});

const { rest, admin, world } = await setUp(async (defer) => {
  const world = await createWorld();
  defer(() => world.dispose());
  const env = { SERVICES: [...allServices, ...ADDED_SERVICES].join(",") };
  const { rest, ready, stop } = await startNode(world, env, { root: copy });
  defer(stop);
  await ready();
  return { rest, world, admin: await rest.admin() };
});

/** Waits for `count` events of an aggregate, and returns their types. */
const waitForEventTypes = (id: string, count: number) =>
  waitFor(
    async () => {
      const { items } = (await rest.as(admin).get("/ops/events?limit=100")).body;
      const types = items.flatMap((event: { aggregateId: string; eventType: string }) =>
        event.aggregateId === id ? [event.eventType] : [],
      );
      return types.length === count ? types.sort() : undefined;
    },
    { message: "the events of the parcel" },
  );

const waitForParcelNotice = (api) =>
  waitFor(
    async () =>
      (await api.get("/notifications")).body.items.find(
        ({ template }) => template === "parcel_registered",
      ),
    { message: "the notification" },
  );

async function newParcel(name: string, fields = {}) {
  const { buildingId, manager } = await rest.newBuilding(admin, name);
  const api = rest.as(manager);
  const { body } = await rest.ok(
    201,
    api.post("/parcels", { buildingId, title: "A box", ...fields }),
  );
  return { api, buildingId, id: body.id, path: `/parcels/${body.id}` };
}

describe("npm run new:domain", () => {
  it("generates all files under the new name, and prints the remaining manual steps", () => {
    for (const name of [
      "contract.ts",
      "states.ts",
      "model.ts",
      "actions/create.ts",
      "handlers/on-user-deleted.ts",
    ])
      expect(existsSync(join(copy, "services/parcels", name))).toBe(true);
    const sources = readdirSync(join(copy, "services/parcels"), {
      recursive: true,
      encoding: "utf8",
    })
      .filter((name) => name.endsWith(".ts"))
      .map(
        (name) =>
          [name, readFileSync(join(copy, "services/parcels", name), "utf8")] as const,
      );
    expect(sources.length).toBeGreaterThan(10);
    expect(
      sources.filter(([name, text]) => /thing/i.test(name + text)).map(([name]) => name),
    ).toEqual([]);
    expect(readFileSync(join(copy, "docker-compose.yml"), "utf8")).toMatch(
      /SERVICES: "iam,[a-z,]*parcels\b/,
    );
    expect(readdirSync(join(copy, "test/services/parcels"))).toEqual(["parcels.test.ts"]);
    expect(said).toContain("test/support/rows/parcels.ts");
  });

  it("a missing translation is a warning with an added domain, and an error without one", async () => {
    const check = () => node(copy, "scripts/build/check-texts.ts");
    const gap =
      'services/shared/locales/de.json lacks "title" in "notifications/parcel_registered"';
    expect(await check()).toContain(`! ${gap}, so it appears in English`);
    const files = ADDED_SERVICES.map((name) =>
      join(copy, `services/${name}/${name}.service.ts`),
    );
    for (const file of files) renameSync(file, `${file}~`);
    try {
      await expect(check()).rejects.toThrow(`✗ ${gap}; remedy`);
    } finally {
      for (const file of files) renameSync(`${file}~`, file);
    }
  });

  it("the generated domain passes the type check and lint, and appears in the generated docs", async () => {
    const config = {
      extends: "./tsconfig.json",
      include: ["services/**/*.ts"],
    };
    writeFileSync(join(copy, "tsconfig.parcels.json"), JSON.stringify(config));
    expect(
      await sh(
        copy,
        "node_modules/.bin/tsc",
        "--noEmit",
        "--pretty",
        "false",
        "-p",
        "tsconfig.parcels.json",
      ),
    ).toBe("");
    await sh(copy, "node_modules/.bin/biome", "check", "services");
    const page = readFileSync(join(copy, "docs/contributors/domains/parcels.md"), "utf8");
    expect(readFileSync(join(copy, "docs/operators/privacy.md"), "utf8")).toContain(
      "keep track of their parcels",
    );
    expect(page).toContain("open --> done");
    expect(page).toContain("(../../developers/api.md#parcels)");
    expect(page).toContain("`parcel.status_changed`");
    expect(readFileSync(join(copy, "docs/developers/api.md"), "utf8")).toContain(
      "`POST /parcels/{id}/finish`",
    );
  });

  it("rejects an invalid name, an existing domain, and a name whose plural equals its singular", async () => {
    for (const [args, reason] of [
      [[], "Nothing is not a valid name for a domain"],
      [["../evil"], "is not a valid name for a domain"],
      [["Parcels"], "is not a valid name for a domain"],
      [["tickets"], "services/tickets already exists"],
      [["fish"], "fish can't be both the plural and the singular"],
    ] as const)
      await expect(
        node(copy, "scripts/new-domain/new-domain.ts", ...args),
      ).rejects.toThrow(reason);
  });

  describe("the generated service at run time", () => {
    it("the domain serves REST requests, publishes its events and consumes those of other services", async () => {
      const { buildingId, unitId, manager } = await rest.newBuilding(admin, "Lime");
      const ann = await rest.newPerson(admin, "Ann");
      await rest.moveIn(ann, manager, unitId);
      const created = await rest.ok(
        201,
        rest.as(ann).post("/parcels", { buildingId, title: "A box" }),
      );
      const { id } = created.body;
      expect(created.headers.get("location")).toBe(`/api/v1/parcels/${id}`);
      expect(
        (await rest.as(ann).post("/parcels", { buildingId: newId(), title: "A box" }))
          .status,
      ).toBe(404);
      expect((await rest.as(ann).post("/parcels", { buildingId })).status).toBe(422);
      const [firstResponse, secondResponse] = await Promise.all(
        [1, 2].map(() => rest.as(manager).post(`/parcels/${id}/finish`)),
      );
      expect([firstResponse?.status, secondResponse?.status].sort()).toEqual([200, 409]);
      expect(await waitForEventTypes(id, 2)).toEqual([
        "parcel.created",
        "parcel.status_changed",
      ]);
      const dataExport = await rest.ok(200, rest.as(ann).get("/users/me/export"));
      expect(dataExport.body.services.parcels.parcels).toMatchObject([
        { id, status: "done" },
      ]);
      await rest.ok(204, rest.as(ann).delete("/users/me"));
      await waitFor(
        async () => (await rest.as(manager).get(`/parcels/${id}`)).body.ownerId === null,
        {
          message: "the parcel of a former resident",
        },
      );
    });
  });
});

describe("the recipes in docs/contributors/recipes.md", () => {
  // This test has a longer time limit, because it runs many test files.
  it("the recipes' own tests, the architecture tests and the tests of all domains pass", async () => {
    const ownTests = globSync("test/services/*/{inspections,parcels}.test.ts", {
      cwd: copy,
    });
    expect(ownTests).toHaveLength(3);
    const { mongoUrl, amqpUrl, managementUrl } = testServers();
    const env = {
      ...process.env,
      TEST_MONGO_URL: mongoUrl,
      TEST_AMQP_URL: amqpUrl,
      TEST_MANAGEMENT_URL: managementUrl,
      // The authorization matrix calls only the new routes.
      TEST_SERVICES: "parcels",
    };
    const files = [...ownTests, ...listTestsOfAllDomains()];
    const skipOtherRoutes = "^(?!input validation of all routes [A-Z]+ /(?!parcels))";
    const { stderr } = await promisify(execFile)(
      process.execPath,
      [
        "node_modules/jest/bin/jest.js",
        "-t",
        skipOtherRoutes,
        "--runTestsByPath",
        ...files,
      ],
      { cwd: copy, env, maxBuffer: 2 ** 26 },
    );
    expect(stderr).toMatch(`Test Suites: ${files.length} passed`);
  }, 1_800_000);

  it("the plain service consumes a ticket's event, and the operators' tools reach it", async () => {
    const { unitId, manager } = await rest.newBuilding(admin, "Box");
    const report = { unitId, category: "other", title: "Tap", description: "It drips." };
    const { body } = await rest.ok(201, rest.as(manager).post("/tickets", report));
    const inspections = world.client
      .db(`${world.env.DB_PREFIX}_inspections`)
      .collection("inspections");
    await waitFor(() => inspections.findOne({ ticketId: body.id }), {
      message: "the inspection",
    });
    const retention = await rest.ok(200, rest.as(admin).get("/ops/retention"));
    expect(retention.body.unavailable).toEqual([]);
    expect(retention.body.items).toContainEqual(
      expect.objectContaining({ service: "inspections" }),
    );
  });

  it("an event of v1 in the queue reaches a handler that expects the renamed field", async () => {
    const { buildingId, manager } = await rest.newBuilding(admin, "Elder");
    const event = {
      eventId: newId(),
      version: "v1",
      eventType: "parcel.created",
      timestamp: new Date(),
      payload: {
        parcelId: newId(),
        buildingId,
        version: 1,
        ownerId: manager.id,
        title: "An old box",
      },
    };
    const connection = await amqp.connect(world.env.AMQP_URL);
    const channel = await connection.createConfirmChannel();
    channel.publish("app.events", event.eventType, Buffer.from(JSON.stringify(event)));
    await channel.waitForConfirms().finally(() => connection.close());
    expect(await waitForParcelNotice(rest.as(manager))).toMatchObject({
      body: "An old box",
    });
  });

  it("a new error is returned with its code and status", async () => {
    const { api, path } = await newParcel("Birch");
    await rest.ok(200, api.post(`${path}/finish`));
    const { body } = await rest.ok(409, api.post(`${path}/rename`, { title: "A crate" }));
    expect(body.code).toBe("PARCEL_DONE");
  });

  it("a new field is stored and returned", async () => {
    const { api, path } = await newParcel("Oak", { carrier: "DHL" });
    expect((await api.get(path)).body.carrier).toBe("DHL");
  });

  it("a new ticket field is stored, searchable after an edit, exported and erased", async () => {
    const { unitId, manager } = await rest.newBuilding(admin, "Fir");
    const ann = await rest.newPerson(admin, "Ann");
    await rest.moveIn(ann, manager, unitId);
    const api = rest.as(ann);
    const report = { unitId, category: "other", title: "Tap", description: "It drips." };
    const created = await rest.ok(
      201,
      api.post("/tickets", { ...report, room: "Scullery" }),
    );
    const { id } = created.body;
    await rest.ok(200, api.patch(`/tickets/${id}`, { title: "Faucet" }));
    for (const room of ["Pantry", "Scullery"])
      await rest.ok(200, api.patch(`/tickets/${id}`, { room }));
    await waitFor(
      async () => (await api.get("/search?q=scullery")).body.items[0]?.title === "Faucet",
      { message: "the edited ticket, by its room" },
    );
    const { services } = (await api.get("/users/me/export")).body;
    expect(services.tickets.tickets).toMatchObject([{ room: "Scullery" }]);
    const logged = async () =>
      JSON.stringify((await rest.as(admin).get(`/ops/events?aggregateId=${id}`)).body);
    await waitFor(async () => (await logged()).includes("ticket.updated"), {
      message: "the edit in the event log",
    });
    const rooms = async () => {
      const { items } = JSON.parse(await logged());
      const events = await Promise.all(
        items.map(({ eventId }) => rest.as(admin).get(`/ops/events/${eventId}`)),
      );
      return JSON.stringify(events.map(({ body }) => body)).includes("Scullery");
    };
    const shown = async () =>
      JSON.stringify(
        await Promise.all(
          ["", "/history"].map(
            async (path) => (await rest.as(manager).get(`/tickets/${id}${path}`)).body,
          ),
        ),
      );
    expect([await rooms(), await shown()]).toEqual([
      true,
      expect.stringContaining("Pantry"),
    ]);
    await rest.ok(204, api.delete("/users/me"));
    await waitFor(async () => !(await rooms()), { message: "the erasure of the room" });
    await waitFor(async () => !/Scullery|Pantry/.test(await shown()), {
      message: "the ticket and its history without the room",
    });
  });

  it("the portal compiles with the new ticket field", async () => {
    await sh(copy, "npm", "run", "client", "--", "--types");
    expect(await sh(copy, "node_modules/.bin/tsc", "-p", "portal")).toBe("");
  });

  it("a new command changes the document and publishes its event", async () => {
    const { api, path, id } = await newParcel("Elm");
    await rest.ok(200, api.post(`${path}/rename`, { title: "A crate" }));
    expect((await api.get(path)).body).toMatchObject({ title: "A crate", version: 2 });
    expect(await waitForEventTypes(id, 2)).toEqual(["parcel.created", "parcel.renamed"]);
  });

  it("a new consumer handles another service's event", async () => {
    const { api, path, buildingId } = await newParcel("Ash");
    const building = `/buildings/${buildingId}`;
    const { affected } = (await api.get(`${building}/retirement-preview`)).body;
    await rest.ok(200, rest.as(admin).get(path));
    await rest.ok(200, api.post(`${building}/retire`, { affected }));
    await waitFor(async () => (await rest.as(admin).get(path)).status === 404, {
      message: "the deletion of the parcel",
    });
  });

  it("a new notification rule notifies the owner of a parcel in the example domain", async () => {
    const { api } = await newParcel("Pine");
    expect(await waitForParcelNotice(api)).toMatchObject({
      title: "Your parcel is registered",
      body: "A box",
    });
  });

  it("a new notification channel reaches a user who enables it", async () => {
    const { unitId, manager } = await rest.newBuilding(admin, "Yew");
    const bob = await rest.newPerson(admin, "Bob");
    const api = rest.as(bob);
    const phone = "+4915112345678";
    const preferences = "/notifications/preferences";
    await rest.ok(200, api.patch("/users/me", { phone }));
    await rest.ok(
      200,
      api.call("PUT", preferences, { types: { residency: { voice: true } } }),
    );
    await waitFor(
      async () => (await api.get(preferences)).body.addresses.voice !== null,
      { message: "the phone number" },
    );
    await rest.moveIn(bob, manager, unitId);
    const call = await waitFor(
      async () =>
        (await rest.as(admin).get("/ops/deliveries?channel=voice")).body.items[0],
      { message: "the call" },
    );
    expect(call).toMatchObject({
      to: phone,
      text: expect.stringContaining(call.subject),
    });
  });

  it("the new event and notification channel are added to the record of released contracts", () => {
    const released = (event: string) =>
      readFileSync(join(copy, `test/released/events/${event}.json`), "utf8");
    expect(released("parcel.renamed")).toContain('"title"');
    expect(released("notification.sent")).toContain('"voice"');
  });
});

describe("the generator's text helpers", () => {
  it("replaceTemplateNames replaces the name in every casing", () => {
    expect(
      replaceTemplateNames("things THINGS ThingDoc newThing thing.created", names),
    ).toBe("parcels PARCELS ParcelDoc newParcel parcel.created");
  });

  it("the domain is added exactly once to contracts.ts and to docker-compose.yml", () => {
    const contracts = readFileSync(join(ROOT, "services/contracts.ts"), "utf8");
    const more = addToContracts(contracts, names);
    expect(more.match(/\bparcels\b/g)).toHaveLength(3);
    expect(more.split("\n").length).toBe(contracts.split("\n").length + 2);
    const compose = readFileSync(join(ROOT, "docker-compose.yml"), "utf8");
    expect(addToContainer(compose, names).match(/parcels/g)).toHaveLength(1);
  });
});
