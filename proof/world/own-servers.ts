/** A run's MongoDB and RabbitMQ: those in the TEST_*_URL variables, or private ones whose data is deleted on stop. */
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { startServers } from "../../cli/servers/servers.ts";
import { ROOT } from "./root.ts";
import { useServers } from "./servers.ts";

const PORTS = { mongo: 29_117, amqp: 7_672 };

/** Makes the servers the default for new worlds. @returns a function that stops them */
export async function startOwnServers(): Promise<() => Promise<void>> {
  const { TEST_MONGO_URL, TEST_AMQP_URL, TEST_MANAGEMENT_URL } = process.env;
  if (TEST_MONGO_URL && TEST_AMQP_URL && TEST_MANAGEMENT_URL) return async () => {};
  const dataDir = mkdtempSync(join(tmpdir(), "residents-proof-"));
  const discard = (): void => rmSync(dataDir, { recursive: true, force: true });
  try {
    const servers = await startServers({
      dataDir,
      binDir: join(ROOT, ".data", "bin"),
      ports: PORTS,
    });
    useServers({ ...servers, managementUrl: servers.managementUrl as string });
    return () => servers.stop().finally(discard);
  } catch (error) {
    discard();
    throw error;
  }
}
