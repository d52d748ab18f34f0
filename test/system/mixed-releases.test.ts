/**
 * Runs a product node of the last release next to a current one under load, as during a rolling upgrade. The test is
 * skipped without the git history.
 */
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { setTimeout as delay } from "node:timers/promises";
import { expect, it } from "@jest/globals";
import { matches } from "#backbone/support";
import { createWorld } from "#harness/cluster";
import { startNode } from "#harness/node-process";
import { hasLastRelease, installLastRelease } from "#harness/releases";
import { waitFor } from "#harness/waits";
import { contracts } from "../../services/contracts.ts";
import { deferPerTest } from "../support/fixtures/set-up.ts";
import { allowServerErrors } from "../support/server-errors.ts";

const RESIDENTS = ["Ann", "Ben", "Cem", "Dana"];
const TICKETS_EACH = 15;
const PRODUCT_PATHS =
  "cli deploy mixins services moleculer.config.ts moleculer.config.js package.json".split(
    " ",
  );

const defer = deferPerTest();

async function startOldNode(world) {
  const folder = mkdtempSync(join(tmpdir(), "residents-last-release-"));
  defer(() => rmSync(folder, { recursive: true }));
  const root = installLastRelease(folder, PRODUCT_PATHS);
  return startReadyNode(world, "old", { root });
}

async function startReadyNode(world, name, options) {
  const env = { NODE_ID: `${world.env.DB_PREFIX}-${name}`, RELAY_LEASE_MS: "2000" };
  const node = await startNode(world, env, options);
  defer(() => node.stop());
  await node.ready();
  return node;
}

/** Repeats a request with its idempotency key for as long as the response has Retry-After, as a client would. */
async function post(pickRest, person, path, body) {
  const headers = { "idempotency-key": crypto.randomUUID() };
  for (;;) {
    const rest = pickRest().as(person);
    const response = await rest.post(path, body, headers);
    const retryAfter = response.headers.get("retry-after");
    if (retryAfter === null || response.status === 429)
      return (await rest.ok(201, response)).body;
    await delay(Number(retryAfter) * 1_000);
  }
}

/** Returns the events since a time that a service subscribes to, but that its inbox lacks. */
async function listUnhandledEvents(read, since) {
  const filter = { eventType: { $exists: true }, timestamp: { $gte: since } };
  const rows = (
    await Promise.all(contracts.map(({ service }) => read(service, "outbox", filter)))
  ).flat();
  const unhandled = [];
  for (const { service, consumes } of contracts) {
    const handledIds = new Set(
      (await read(service, "inbox")).map(({ eventId }) => eventId),
    );
    for (const { eventId, eventType } of rows)
      if (
        consumes.some((pattern) => matches(pattern, eventType)) &&
        !handledIds.has(eventId)
      )
        unhandled.push(`${service} ${eventType}`);
  }
  return unhandled;
}

(hasLastRelease() ? it : it.skip)(
  "nodes of both releases share the requests and events, the old one stops under load, and nothing is lost or doubled",
  async () => {
    allowServerErrors(503);
    const world = await createWorld();
    defer(() => world.dispose());
    const read = (service, name, filter = {}) =>
      world.client
        .db(`${world.env.DB_PREFIX}_${service}`)
        .collection(name)
        .find(filter)
        .toArray();

    const oldNode = await startOldNode(world);
    const admin = await oldNode.rest.admin();
    const { buildingId, unitId, manager } = await oldNode.rest.newBuilding(admin, "Lime");
    const newNode = await startReadyNode(world, "new");
    const upgradedAt = new Date();
    let nodes = [oldNode, newNode];
    const residents = [];
    for (const [index, name] of RESIDENTS.entries()) {
      const person = await nodes[index % 2].rest.newPerson(admin, name);
      await nodes[(index + 1) % 2].rest.moveIn(person, manager, unitId);
      for (const { rest } of nodes)
        await waitFor(
          async () =>
            (await rest.as(person).get(`/buildings/${buildingId}`)).status === 200,
          {
            message: `both nodes to know ${name}`,
          },
        );
      residents.push(person);
    }

    let turn = 0;
    const pickRest = () => nodes[turn++ % nodes.length].rest;
    const ticketIds = [];
    const halfway = Promise.withResolvers();
    const report = async (person) => {
      for (let n = 0; n < TICKETS_EACH; n++) {
        const ticket = {
          unitId,
          category: "other",
          title: `Tap ${n}`,
          description: "It drips.",
        };
        const { id } = await post(pickRest, person, "/tickets", ticket);
        await post(pickRest, manager, `/tickets/${id}/comments`, {
          body: "We will come.",
        });
        if (ticketIds.push(id) === 40) halfway.resolve();
      }
    };
    const load = Promise.all(residents.map(report));
    await Promise.race([halfway.promise, load]);
    nodes = [newNode];
    await Promise.all([load, oldNode.stop()]);

    const total = RESIDENTS.length * TICKETS_EACH;
    let unhandled = [];
    await waitFor(
      async () => {
        unhandled = await listUnhandledEvents(read, upgradedAt);
        return unhandled.length === 0;
      },
      {
        deadlineMs: 120_000,
        message: () => `the events ${[...new Set(unhandled)].join(", ")}`,
      },
    );
    const numbers = (await read("tickets", "tickets")).map(({ number }) => number);
    expect(numbers.sort((a, b) => a - b)).toEqual(
      Array.from({ length: total }, (_, n) => n + 1),
    );
    expect(await read("tickets", "comments")).toHaveLength(total);
    expect(
      await read("analytics", "events", { eventType: "ticket.created" }),
    ).toHaveLength(total);
    const listNotified = (template) =>
      read("notifications", "notifications", { template, channel: "in_app" });
    await waitFor(async () => (await listNotified("ticket_reported")).length >= total, {
      message: "the manager's notifications",
    });
    expect(await listNotified("ticket_reported")).toHaveLength(total);
    for (const { service } of contracts)
      expect([service, await read(service, "dead_letters")]).toEqual([service, []]);
  },
);
