/**
 * Tests that data of an earlier version (test/support/earlier-version) is upgraded at startup and can be read by all
 * its users.
 */
import { join } from "node:path";
import { describe, expect, it } from "@jest/globals";
import { createWorld } from "#harness/cluster";
import { runOperatorCommand } from "#harness/operate";
import {
  ADMIN,
  type ApiResponse,
  type Body,
  type Rest,
  startProduct,
} from "#harness/product";
import { ROOT } from "#harness/root";
import { testServers } from "#harness/servers";
import { waitFor } from "#harness/waits";
import { type Operation, parseOperations } from "../proof/fuzz/operations.ts";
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
  await runOperatorCommand(settings, "restore", "--from", BACKUPS);
  const { rest } = await startProduct(world);
  return rest;
});

describe("data restored from an earlier version", () => {
  it("list and detail routes return responses that match the OpenAPI document, for each user", async () => {
    const operations = parseOperations((await rest.get("/openapi.json")).body);
    const reads = operations.filter(
      ({ method, path }) => method === "GET" && path.startsWith(PREFIX),
    );
    const lists = reads.filter(({ parameters }) =>
      parameters.every(({ required }) => !required),
    );
    const faults: string[] = [];
    const read = async (
      client: Rest,
      operation: Operation,
      path: string,
    ): Promise<ApiResponse> => {
      const answer = await client.get(path.slice(PREFIX.length));
      const fault = findContractViolation(operation, answer);
      if (fault) faults.push(`${path}: ${fault}`);
      return answer;
    };
    let items = 0;
    for (const { email, password } of people) {
      const client = rest.as(await rest.login(email, password));
      for (const list of lists) {
        const { body } = await read(client, list, list.path);
        const detailRoute = reads.find(({ path }) => path === `${list.path}/{id}`);
        for (const { id } of (detailRoute && body?.items) ?? []) {
          items++;
          if (detailRoute) await read(client, detailRoute, `${list.path}/${id}`);
        }
      }
    }
    expect(faults).toEqual([]);
    expect(items).toBeGreaterThan(20);
  });

  it("old buildings and tickets are found by the text search", async () => {
    const client = rest.as(await rest.login("mara.manager@example.com", PASSWORD));
    const buildings = (await rest.ok(200, client.get("/buildings/search?q=linden"))).body;
    const tickets = (await rest.ok(200, client.get("/tickets?text=radiator"))).body;
    expect([buildings.items, tickets.items]).toMatchObject([
      [{ name: "Linden Court" }],
      [{ title: "Radiator stays cold" }],
    ]);
  });

  it("a resident finds an old ticket, and a new ticket gets a higher number and is searchable", async () => {
    const client = rest.as(await rest.login("rita.resident@example.com", PASSWORD));
    const { items } = (await rest.ok(200, client.get("/tickets"))).body;
    const old = items.find(({ title }: Body) => title === "Leaking tap in the kitchen");
    const numbers = items.map(({ number }: Body) => number);
    const next = { unitId: old.unitId, category: "other", title: "A squeaking door" };
    const { body } = await rest.ok(
      201,
      client.post("/tickets", { ...next, description: "At night." }),
    );
    expect(body.number).toBeGreaterThan(Math.max(...numbers));
    const found = async () => {
      const hits = (await client.get("/search?q=squeaking")).body.items;
      return hits.some(({ id }: Body) => id === body.id);
    };
    await waitFor(found, { message: "the new ticket in the search" });
    expect((await client.get("/search?q=leaking")).body.items).toMatchObject([
      { id: old.id },
    ]);
  });
});

/**
 * Returns how a response violates the OpenAPI document, if it does. A documented 403 or 404 is valid, because not every
 * caller may read everything.
 */
function findContractViolation(
  operation: Operation,
  { status, body }: ApiResponse,
): string | undefined {
  const content = operation.responses.get(status);
  if (status >= 500 || !content) return `${status} ${JSON.stringify(body)}`;
  const [first] = content.get("application/json")?.check(body) ?? [];
  return first && `${first.path} ${first.message}`;
}
