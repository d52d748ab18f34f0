/** Tests versioned migrations, which one node runs while it holds a lease, on a real MongoDB. */
import { afterEach, describe, expect, it } from "@jest/globals";
import { type Migration, Migrations } from "#backbone/support";
import { createWorld } from "#harness/cluster";
import { defineConsumerContract } from "#harness/probe-domain";
import { waitFor } from "#harness/waits";
import { domainOf, fewestMigrations } from "#shared/domain/domain";
import { createTransporter } from "#shared/node/transporter";
import {
  MIGRATIONS,
  type MigrationState,
} from "../../../mixins/base/mongo/migrations.ts";
import { setUp } from "../../support/fixtures/set-up.ts";

const nodes: Migrations[] = [];
const ran: string[] = [];
const states = () => db.collection<MigrationState>(MIGRATIONS);

const { world, db } = await setUp(async (defer) => {
  const world = await createWorld();
  defer(() => world.dispose());
  const db = world.client.db(`${world.env.DB_PREFIX}_things`);
  return { world, db };
});

afterEach(async () => {
  await Promise.all(nodes.splice(0).map((node) => node.stop()));
  await states().deleteMany({});
  ran.length = 0;
});

const migrationA: Migration = async () => void ran.push("a");
const migrationB: Migration = async () => void ran.push("b");

/**
 * Starts a node's migrations. `oldest` returns how many migrations the oldest running node has. Without it, the node
 * checks the other nodes too rarely to affect a test.
 */
function start(list: Migration[], oldest?: () => number): Promise<void> {
  const node = new Migrations(db, list, console);
  nodes.push(node);
  return oldest ? node.start(oldest, 5) : node.start(() => 0, 600_000);
}
const waitForSettledCount = (count: number) =>
  waitFor(() => states().findOne({ settled: count }), { message: `${count} settled` });

describe("migrations", () => {
  it("each migration runs once and in order, however many nodes start", async () => {
    await Promise.all([
      start([migrationA, migrationB]),
      start([migrationA, migrationB]),
      start([migrationA, migrationB]),
    ]);
    await start([migrationA, migrationB]);
    expect(ran).toEqual(["a", "b"]);
  });

  it("other nodes wait for a running migration, even if it outlasts one lease period", async () => {
    const slow: Migration = async () => {
      ran.push("slow");
      const later = { leasedUntil: { $gt: new Date(Date.now() + 6_500) } };
      await waitFor(() => states().findOne(later), { message: "renewals" });
      ran.push("done");
    };
    await Promise.all([1, 2].map(() => start([slow]).then(() => ran.push("serves"))));
    expect(ran).toEqual(["slow", "done", "serves", "serves"]);
  });

  it("another node resumes within seconds if a node dies while it holds the lease", async () => {
    const dies = () => Promise.reject(new Error("died"));
    await expect(start([migrationA, dies])).rejects.toThrow("died");
    const expectedState = { version: 1, holder: expect.any(String) };
    expect(await states().findOne()).toMatchObject(expectedState);
    const startedAt = performance.now();
    await start([migrationA, migrationB]);
    expect(performance.now() - startedAt).toBeLessThan(15_000);
    expect(ran).toEqual(["a", "b"]);
  });

  it("a migration runs again once the last node of an older release, which lacks it, has stopped", async () => {
    let oldest = 2;
    await start([migrationA, migrationB], () => oldest);
    await waitForSettledCount(2);
    ran.length = 0;
    oldest = 1;
    await waitForSettledCount(1);
    expect(ran).toEqual([]);
    oldest = 2;
    await waitForSettledCount(2);
    expect(ran).toEqual(["b"]);
  });

  it("an older node does not lower the stored version, but marks newer migrations for repetition", async () => {
    await start([migrationA, migrationB], () => 2);
    await waitForSettledCount(2);
    await start([migrationA]);
    expect(await states().findOne()).toMatchObject({ version: 2, settled: 1 });
  });

  it("a service runs its declared migrations, and each node can tell how many migrations the oldest running node knows", async () => {
    const contract = defineConsumerContract("things", []);
    const contracts = [contract];
    const node = (nodeID: string, migrations: Migration[]) =>
      world.startBroker({
        contracts,
        services: [domainOf(contract, { migrations })],
        broker: { nodeID, transporter: createTransporter(world.env) },
      });
    const old = await node("old", [migrationA]);
    const next = await node("next", [migrationA, migrationB]);
    expect(ran).toEqual(["a", "b"]);
    const waitForFewestMigrations = (count: number) =>
      waitFor(() => fewestMigrations(next, "things") === count, {
        message: `${count} migrations on the oldest node`,
      });
    await waitForFewestMigrations(1);
    await old.stop();
    await waitForFewestMigrations(2);
  });
});
