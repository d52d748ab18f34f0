/** The data of an earlier version (test/support/earlier-version) under this code: upgraded at the start, and read by all. */
import { join } from "node:path";
import { describe, expect, it } from "@jest/globals";
import { type Operation, parseOperations } from "../../proof/fuzz/operations.ts";
import { createWorld } from "../../proof/world/cluster.ts";
import { operate } from "../../proof/world/operate.ts";
import {
  ADMIN,
  type Answer,
  type Body,
  type Rest,
  startProduct,
} from "../../proof/world/product.ts";
import { ROOT } from "../../proof/world/root.ts";
import { testServers } from "../../proof/world/servers.ts";
import { waitFor } from "../../proof/world/waits.ts";
import { setUp } from "../support/fixtures/set-up.ts";

const BACKUPS = join(ROOT, "test/support/earlier-version");
const PASSWORD = "a password of the demo";
const PREFIX = "/api/v1";
const people = [
  ADMIN,
  ...["mara.manager", "sam.staff", "rita.resident", "ned.neighbour"].map((name) => ({
    email: `${name}@example.com`,
    password: PASSWORD,
  })),
];

const rest = await setUp(async (defer) => {
  const world = await createWorld();
  defer(() => world.dispose());
  const { DB_PREFIX } = world.env;
  const settings = { MONGO_URL: testServers().mongoUrl, DB_PREFIX };
  await operate(settings, "restore", "--from", BACKUPS);
  const { rest } = await startProduct(world);
  return rest;
});

describe("the data of an earlier version", () => {
  it("is answered as the API promises, to each of its people", async () => {
    const operations = parseOperations((await rest.get("/openapi.json")).body);
    const reads = operations.filter(
      ({ method, path }) => method === "GET" && path.startsWith(PREFIX),
    );
    const lists = reads.filter(({ parameters }) =>
      parameters.every(({ required }) => !required),
    );
    const faults: string[] = [];
    const read = async (
      as: Rest,
      operation: Operation,
      path: string,
    ): Promise<Answer> => {
      const answer = await as.get(path.slice(PREFIX.length));
      const fault = faultOf(operation, answer);
      if (fault) faults.push(`${path}: ${fault}`);
      return answer;
    };
    let items = 0;
    for (const { email, password } of people) {
      const as = rest.as(await rest.login(email, password));
      for (const list of lists) {
        const { body } = await read(as, list, list.path);
        const one = reads.find(({ path }) => path === `${list.path}/{id}`);
        for (const { id } of (one && body?.items) ?? []) {
          items++;
          if (one) await read(as, one, `${list.path}/${id}`);
        }
      }
    }
    expect(faults).toEqual([]);
    expect(items).toBeGreaterThan(20);
  });

  it("is found by the words that later versions look for", async () => {
    const as = rest.as(await rest.login("mara.manager@example.com", PASSWORD));
    const buildings = (await rest.ok(200, as.get("/buildings/search?q=linden"))).body;
    const tickets = (await rest.ok(200, as.get("/tickets?text=radiator"))).body;
    expect([buildings.items, tickets.items]).toMatchObject([
      [{ name: "Linden Court" }],
      [{ title: "Radiator stays cold" }],
    ]);
  });

  it("goes on: a resident finds the old ticket, and the next one has the next number", async () => {
    const as = rest.as(await rest.login("rita.resident@example.com", PASSWORD));
    const { items } = (await rest.ok(200, as.get("/tickets"))).body;
    const old = items.find(({ title }: Body) => title === "Leaking tap in the kitchen");
    const numbers = items.map(({ number }: Body) => number);
    const next = { unitId: old.unitId, category: "other", title: "A squeaking door" };
    const { body } = await rest.ok(
      201,
      as.post("/tickets", { ...next, description: "At night." }),
    );
    expect(body.number).toBeGreaterThan(Math.max(...numbers));
    const found = async () => {
      const hits = (await as.get("/search?q=squeaking")).body.items;
      return hits.some(({ id }: Body) => id === body.id);
    };
    await waitFor(found, { message: "the new ticket in the search" });
    expect((await as.get("/search?q=leaking")).body.items).toMatchObject([
      { id: old.id },
    ]);
  });
});

/** 403 and 404 are no faults, because not every caller may read everything. */
function faultOf(operation: Operation, { status, body }: Answer): string | undefined {
  const content = operation.responses.get(status);
  if (status >= 500 || !content) return `${status} ${JSON.stringify(body)}`;
  const [first] = content.get("application/json")?.check(body) ?? [];
  return first && `${first.path} ${first.message}`;
}
