/** Tests what must hold across three processes of one cluster, each of which runs every service. */
import { setTimeout as delay } from "node:timers/promises";
import { describe, expect, it } from "@jest/globals";
import { createWorld } from "#harness/cluster";
import { type NodeProcess, startNode } from "#harness/node-process";
import { listUnpublishedIds } from "#harness/outbox";
import type { Person, Rest } from "#harness/product";
import { measureAccessMs, waitFor } from "#harness/waits";
import { setUp } from "../../support/fixtures/set-up.ts";
import { allowServerErrors } from "../../support/server-errors.ts";

const NAMES = ["a", "b", "c"];
const LEASE_MS = 2_000;

const { world, nodes, at, admin, resident, unitId } = await setUp(async (defer) => {
  const world = await createWorld();
  defer(() => world.dispose());
  const start = (name: string) =>
    startNode(world, {
      NODE_ID: `${world.env.DB_PREFIX}-${name}`,
      RELAY_LEASE_MS: String(LEASE_MS),
    });
  const nodes = await Promise.all(NAMES.map(start));
  defer(() => Promise.all(nodes.map((node) => node.stop())));
  await Promise.all(nodes.map((node) => node.ready()));
  const at = (index: number): Rest => (nodes[index % nodes.length] as NodeProcess).rest;
  const admin = await at(0).admin();
  const home = await at(0).newBuilding(admin, "Lime");
  const unitId = home.unitId;
  const resident = await at(1).newPerson(admin, "Ann");
  await at(2).moveIn(resident, home.manager, unitId);
  // Waits for every node, because each node caches actors and learns of the new membership separately.
  const knowsResident = async ({ rest }: NodeProcess) =>
    (await rest.as(resident).get(`/buildings/${home.buildingId}`)).status === 200;
  for (const node of nodes)
    await waitFor(() => knowsResident(node), {
      message: "every node to know the resident",
    });
  return { world, nodes, at, admin, resident, unitId };
});

describe("a cluster of three processes", () => {
  it("100 tickets created at once through all three nodes get the numbers 1 to 100", async () => {
    allowServerErrors(503);
    const create = (n: number) =>
      at(n)
        .as(resident)
        .post(
          "/tickets",
          { unitId, category: "other", title: `Tap ${n}`, description: "It drips." },
          { "idempotency-key": `tap-${n}` },
        );
    // Retries as a client would, for as long as the response has Retry-After. A slow machine may return 503, and then
    // 409 while the first request is still running.
    const createWithRetries = async (n: number) => {
      for (;;) {
        const answer = await create(n);
        const retryAfter = answer.headers.get("retry-after");
        if (retryAfter === null) return answer;
        await delay(Number(retryAfter) * 1_000);
      }
    };
    const answers = await Promise.all(
      Array.from({ length: 100 }, (_, n) => createWithRetries(n)),
    );
    expect(
      answers.filter(({ status }) => status !== 201).map(({ body }) => body),
    ).toEqual([]);
    const numbers = answers
      .map(({ body }) => body.number as number)
      .sort((a, b) => a - b);
    expect(numbers).toEqual(Array.from({ length: 100 }, (_, n) => n + 1));
  });

  it("simultaneous requests with one idempotency key to all three nodes create one ticket", async () => {
    const sent = { unitId, category: "other", title: "Once", description: "It drips." };
    const post = (n: number) =>
      at(n).as(resident).post("/tickets", sent, { "idempotency-key": "at-once" });
    const answers = await Promise.all(Array.from({ length: 9 }, (_, n) => post(n)));
    const createdAnswers = answers.filter(({ status }) => status === 201);
    expect(createdAnswers.length).toBeGreaterThan(0);
    expect(new Set(createdAnswers.map(({ body }) => body.id)).size).toBe(1);
    expect(
      answers.filter(({ status }) => status !== 201).map(({ status }) => status),
    ).toEqual(Array(9 - createdAnswers.length).fill(409));
  });

  it("logging out everywhere, a role change and a deletion invalidate a token on all nodes within a second", async () => {
    const ends: [string, (person: Person) => Promise<unknown>][] = [
      ["logout-all", (person) => at(0).as(person).post("/auth/logout-all")],
      [
        "a role",
        ({ id }) => at(1).as(admin).post(`/users/${id}/roles`, { role: "admin" }),
      ],
      ["deletion", (person) => at(2).as(person).delete("/users/me")],
    ];
    for (const [index, [name, end]] of ends.entries()) {
      const person = await at(0).newPerson(admin, `Bob${index}`);
      const statuses = () =>
        Promise.all(
          [0, 1, 2].map(async (n) => (await at(n).as(person).get("/users/me")).status),
        );
      expect([name, await statuses()]).toEqual([name, [200, 200, 200]]);
      await end(person);
      const allowedMs = await measureAccessMs(
        async () => (await statuses()).some((status) => status !== 401),
        `the end by ${name} on every node`,
      );
      expect(allowedMs).toBeLessThanOrEqual(1_000);
    }
  });

  it("failed logins are counted across all nodes", async () => {
    const tries = await Promise.all(
      Array.from({ length: 15 }, (_, n) =>
        at(n).post("/auth/login", { email: resident.email, password: "wrong" }),
      ),
    );
    // The count is not exact, because each additional process may let one more attempt through.
    const refused = tries.filter(({ status }) => status === 429).length;
    expect([3, 4, 5]).toContain(refused);
  });

  it("another relay takes over when the process that holds the lease is killed", async () => {
    const leases = world.client
      .db(`${world.env.DB_PREFIX}_relay`)
      .collection<{ _id: string; holder: string; epoch: number }>("leases");
    const before = await leases.findOne({});
    const killed = nodes.findIndex((_, index) =>
      before?.holder.startsWith(`${world.env.DB_PREFIX}-${NAMES[index]}/`),
    );
    nodes[killed]?.child.kill("SIGKILL");
    await nodes[killed]?.exited;
    const sent = {
      unitId,
      category: "other",
      title: "After the kill",
      description: "It drips.",
    };
    const { body } = await at(killed + 1)
      .as(resident)
      .post("/tickets", sent);
    const db = world.client.db(`${world.env.DB_PREFIX}_tickets`);
    const rows = { "meta.aggregateId": body.id };
    await waitFor(async () => (await listUnpublishedIds(db, rows)).length === 0, {
      message: "the event, published by another relay",
    });
    const after = await leases.findOne({});
    expect(after?.holder).not.toBe(before?.holder);
    expect(after?.epoch).toBeGreaterThan(before?.epoch ?? 0);
  });
});
