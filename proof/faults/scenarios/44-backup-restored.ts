/**
 * The steps of docs/operators/backup.md: back up under load, lose all databases, restore and republish; then restore single
 * services.
 */
import { join } from "node:path";
import { setTimeout as delay } from "node:timers/promises";
import { dropDatabases } from "../../world/databases.ts";
import { operate } from "../../world/operate.ts";
import { allServices, Rest } from "../../world/product.ts";
import { waitFor } from "../../world/waits.ts";
import type { FaultNode } from "../lib/fault-node.ts";
import { settle } from "../lib/house.ts";
import { scenario } from "../lib/scenario.ts";

const PER_SECOND = 20;
const WRITING_MS = 3_000;
const QUIET_MS = 90_000;
/** These services publish nothing, so all their state can be rebuilt from events. */
const LISTENERS = ["search", "beta"];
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
        services: services.filter((name) => !LISTENERS.includes(name)),
      }),
      await lab.start("listeners", { services: LISTENERS }),
    ] as const;
    const [house, listeners] = nodes;
    const settled = await settle(new Rest(house.url));
    const writing = async (meanwhile: () => Promise<unknown>): Promise<void> => {
      const resident = lab.addResident(settled, () => house.url);
      const load = lab.load(PER_SECOND, () => lab.rest.write(house.url));
      await meanwhile();
      await Promise.all([load.stop(), resident.stop()]);
    };
    await writing(() => delay(WRITING_MS));
    const begun = lab.ledger.writes.length;
    const to = join(lab.servers.dataDir, `${lab.prefix}-backups`);
    await writing(() => operate(settings, "backup", "--to", to));
    const ended = lab.ledger.writes.length;
    await writing(() => delay(WRITING_MS));
    const lost = lab.ledger.writes.length - ended;

    await Promise.all(nodes.map((node) => node.kill()));
    await dropDatabases(lab.client, lab.prefix);
    const since = performance.now();
    await operate(settings, "restore", "--from", to);
    lab.ledger.restored({ begun, ended });
    for (const node of nodes) await node.start();
    const healedMs = performance.now() - since;
    await sendAgain(house);
    await writing(() => delay(WRITING_MS));
    await lab.mustBeQuiet(QUIET_MS);

    await listeners.stop();
    await operate(
      settings,
      "restore",
      "--from",
      to,
      "--service",
      LISTENERS.join(","),
      "--replace",
    );
    await listeners.start();
    await sendAgain(house);
    return {
      happened: `${begun} writes before the backup are there, ${lost} after it are gone without a trace; ${LISTENERS.join(" and ")}, restored alone, have caught up`,
      healedMs,
    };
  },
});

/** `outbox republish --from ...`, from well before the backup, once every service is there. */
async function sendAgain({ url }: FaultNode): Promise<void> {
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
