/** The domain that a release's `new:domain` and recipes made still compiles and works, with its imports as they were. */
import {
  cpSync,
  mkdirSync,
  readdirSync,
  rmSync,
  symlinkSync,
  writeFileSync,
} from "node:fs";
import { dirname, join } from "node:path";
import { describe, expect, it } from "@jest/globals";
import { createWorld, urlOf } from "../../proof/world/cluster.ts";
import { Rest } from "../../proof/world/product.ts";
import { ROOT } from "../../proof/world/root.ts";
import { waitFor } from "../../proof/world/waits.ts";
import { listReleases, readFrozenDomain } from "../../scripts/released/releases.ts";
import { contracts } from "../../services/contracts.ts";
import { compile, configFor, makeScratch } from "../support/compiler.ts";
import { type Defer, deferPerTest } from "../support/fixtures/set-up.ts";

/** Accounts and their mails, buildings and what their retirement asks, and the event log. */
const NEEDED = [
  "gateway",
  "relay",
  "iam",
  "notifications",
  "residency",
  "tickets",
  "analytics",
];
const NOT_LINKED = ["services", "node_modules", "tsconfig.json"];

/** For the compiler, which takes a file that it reaches by a link and by `#shared` for two. */
function copyOrLink(from: string, to: string): void {
  if (/\/(mixins|package\.json|services\/[^/]+)$/.test(from))
    cpSync(from, to, { recursive: true });
  else symlinkSync(from, to);
}

/** A tree of links to today's repository, with the release's domain in `services/parcels`. */
function treeWith(release: string, defer: Defer, place = symlinkSync): string {
  const tree = makeScratch();
  defer(() => rmSync(tree, { recursive: true }));
  mkdirSync(join(tree, "services"));
  const linked = [
    ...readdirSync(ROOT).filter(
      (name) => !name.startsWith(".") && !NOT_LINKED.includes(name),
    ),
    ...readdirSync(join(ROOT, "services"))
      .filter((name) => name !== "parcels")
      .map((name) => join("services", name)),
  ];
  for (const name of linked) place(join(ROOT, name), join(tree, name));
  for (const [name, text] of Object.entries(readFrozenDomain(release))) {
    const file = join(tree, "services/parcels", name);
    mkdirSync(dirname(file), { recursive: true });
    writeFileSync(file, text);
  }
  // The other contracts declare the events that the domain consumes.
  writeFileSync(
    join(tree, "tsconfig.json"),
    configFor(["services/parcels", "services/contracts.ts"]),
  );
  return tree;
}

async function started(tree: string, defer: Defer): Promise<Rest> {
  const { parcels } = await import(join(tree, "services/parcels/contract.ts"));
  const services = await Promise.all(
    [...NEEDED, "parcels"].map(
      async (name) =>
        (await import(join(tree, "services", name, `${name}.service.ts`))).default,
    ),
  );
  const world = await createWorld();
  defer(() => world.dispose());
  return new Rest(
    urlOf(await world.startBroker({ contracts: [...contracts, parcels], services })),
  );
}

const defer = deferPerTest();

/** One release for each form that the template has had. */
const forms = new Map(
  listReleases().map((release) => [JSON.stringify(readFrozenDomain(release)), release]),
);

describe.each([...forms.values()])("the domain of release %s", (release) => {
  it("compiles", () => {
    expect(compile(treeWith(release, defer, copyOrLink))).toBe("");
  });

  it("answers over REST, publishes its events and handles those of others", async () => {
    const rest = await started(treeWith(release, defer), defer);
    const admin = await rest.admin();
    const { buildingId, manager } = await rest.newBuilding(admin, "Lime");
    const api = rest.as(manager);
    const parcel = { buildingId, title: "A box", carrier: "DHL" };
    const { id } = (await rest.ok(201, api.post("/parcels", parcel))).body;
    const path = `/parcels/${id}`;
    await rest.ok(422, api.post("/parcels", { buildingId }));
    await rest.ok(200, api.post(`${path}/rename`, { title: "A crate" }));
    await rest.ok(200, api.post(`${path}/finish`));
    await rest.ok(409, api.post(`${path}/finish`));
    expect((await api.get("/parcels")).body.items).toMatchObject([
      { id, title: "A crate", carrier: "DHL", status: "done", version: 3 },
    ]);

    const logged = async (): Promise<string[] | undefined> => {
      const { items } = (await rest.as(admin).get("/ops/events?limit=100")).body;
      const types = items.flatMap((event: { aggregateId: string; eventType: string }) =>
        event.aggregateId === id ? event.eventType : [],
      );
      return types.length >= 3 ? types.sort() : undefined;
    };
    expect(await waitFor(logged, { message: "the events of the parcel" })).toEqual([
      "parcel.created",
      "parcel.renamed",
      "parcel.status_changed",
    ]);

    const building = `/buildings/${buildingId}`;
    const { affected } = (await rest.ok(200, api.get(`${building}/retirement-preview`)))
      .body;
    await rest.ok(200, api.post(`${building}/retire`, { affected }));
    await waitFor(async () => (await rest.as(admin).get(path)).status === 404, {
      message: "the deletion of the parcel",
    });
  });
});

it("a file that is gone from where the domain imports it is found", () => {
  const tree = treeWith("304b9017", defer, copyOrLink);
  rmSync(join(tree, "mixins/kit/check-version.ts"));
  expect(compile(tree)).toMatch(
    /parcels\/actions\/rename\.ts.*Cannot find module '.*kit\/check-version\.ts'/,
  );
});
