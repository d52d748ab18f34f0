/**
 * Provides MongoDB and RabbitMQ for a benchmark or fault run. It uses the servers in the TEST_*_URL variables if those
 * are set. Otherwise it starts private servers, whose data is deleted when they stop.
 */
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { startServers } from "../../cli/servers/servers.ts";
import { ROOT } from "./root.ts";
import { useServers } from "./servers.ts";

const PORTS = { mongo: 29_117, amqp: 7_672 };

/**
 * Starts the servers if necessary, and makes them the default for new test environments.
 * @returns a function that stops the servers that were started
 */
export async function startOwnServers(): Promise<() => Promise<void>> {
  const { TEST_MONGO_URL, TEST_AMQP_URL, TEST_MANAGEMENT_URL } = process.env;
  if (TEST_MONGO_URL && TEST_AMQP_URL && TEST_MANAGEMENT_URL) return async () => {};
  const dataDir = mkdtempSync(join(tmpdir(), "residents-proof-"));
  const deleteDataDir = (): void => rmSync(dataDir, { recursive: true, force: true });
  try {
    const servers = await startServers({
      dataDir,
      binDir: join(ROOT, ".data", "bin"),
      ports: PORTS,
    });
    useServers({ ...servers, managementUrl: servers.managementUrl as string });
    return () => servers.stop().finally(deleteDataDir);
  } catch (error) {
    deleteDataDir();
    throw error;
  }
}
