/**
 * Tests the steps of docs/operators/backup.md. It takes a backup under load, drops all databases, restores them and
 * republishes the events. It then restores only two services.
 */
import { join } from "node:path";
import { setTimeout as delay } from "node:timers/promises";
import { dropDatabases } from "#harness/databases";
import { runOperatorCommand } from "#harness/operate";
import { allServices, Rest } from "#harness/product";
import { waitFor } from "#harness/waits";
import type { FaultNode } from "../lib/fault-node.ts";
import { createFixture } from "../lib/fixture.ts";
import { scenario } from "../lib/scenario.ts";

const WRITES_PER_SECOND = 20;
const WRITE_PHASE_MS = 3_000;
const QUIET_TIMEOUT_MS = 90_000;
/** These services publish nothing, so all their state can be rebuilt from events. */
const CONSUMER_ONLY_SERVICES = ["search", "beta"];
const HOUR_MS = 3_600_000;

export default scenario({
  row: 44,
  name: "backup-restored",
  fault:
    "All databases are lost, and are restored from a backup that was taken during writes. Later, only two services' databases are restored.",
  domain: "product",
  alone: "it is the whole product",
  deadlineMs: 300_000,
  async run(lab) {
    const { MONGO_URL, AMQP_URL, DB_PREFIX } = lab.world.env;
    const settings = { MONGO_URL, AMQP_URL, DB_PREFIX };
    const services = [...allServices, "probe", "alpha", "beta"];
    const nodes = [
      await lab.start("house", {
        services: services.filter((name) => !CONSUMER_ONLY_SERVICES.includes(name)),
      }),
      await lab.start("listeners", { services: CONSUMER_ONLY_SERVICES }),
    ] as const;
    const [mainNode, consumerNode] = nodes;
    const fixture = await createFixture(new Rest(mainNode.url));
    const runUnderLoad = async (task: () => Promise<unknown>): Promise<void> => {
      const resident = lab.addResident(fixture, () => mainNode.url);
      const load = lab.startLoad(WRITES_PER_SECOND, () => lab.rest.write(mainNode.url));
      await task();
      await Promise.all([load.stop(), resident.stop()]);
    };
    await runUnderLoad(() => delay(WRITE_PHASE_MS));
    const writesBeforeBackup = lab.writeLog.writes.length;
    const backupDir = join(lab.servers.dataDir, `${lab.prefix}-backups`);
    await runUnderLoad(() => runOperatorCommand(settings, "backup", "--to", backupDir));
    const writesAfterBackup = lab.writeLog.writes.length;
    await runUnderLoad(() => delay(WRITE_PHASE_MS));
    const lostCount = lab.writeLog.writes.length - writesAfterBackup;

    await Promise.all(nodes.map((node) => node.kill()));
    await dropDatabases(lab.client, lab.prefix);
    const startedAt = performance.now();
    await runOperatorCommand(settings, "restore", "--from", backupDir);
    lab.writeLog.recordRestore({ begun: writesBeforeBackup, ended: writesAfterBackup });
    for (const node of nodes) await node.start();
    const healedMs = performance.now() - startedAt;
    await republishEvents(mainNode);
    await runUnderLoad(() => delay(WRITE_PHASE_MS));
    await lab.requireQuiet(QUIET_TIMEOUT_MS);

    await consumerNode.stop();
    await runOperatorCommand(
      settings,
      "restore",
      "--from",
      backupDir,
      "--service",
      CONSUMER_ONLY_SERVICES.join(","),
      "--replace",
    );
    await consumerNode.start();
    await republishEvents(mainNode);
    return {
      happened: `${writesBeforeBackup} writes before the backup are there, ${lostCount} after it are gone without a trace; ${CONSUMER_ONLY_SERVICES.join(" and ")}, restored alone, have caught up`,
      healedMs,
    };
  },
});

/**
 * Republishes the events of the last hour, like the operators' command `outbox republish`. It repeats the request until
 * every service was available and no event remains.
 */
async function republishEvents({ url }: FaultNode): Promise<void> {
  const rest = new Rest(url);
  const admin = rest.as(await rest.admin());
  const from = new Date(Date.now() - HOUR_MS).toISOString();
  await waitFor(
    async () => {
      const { body } = await rest.ok(200, admin.post("/ops/outbox/republish", { from }));
      return body.remaining === 0 && body.unavailable.length === 0;
    },
    { deadlineMs: 30_000, message: "all to be sent again" },
  );
}
