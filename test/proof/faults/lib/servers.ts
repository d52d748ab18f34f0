/**
 * Starts the MongoDB and RabbitMQ that the fault scenarios share. Both have dedicated ports and a temporary data
 * directory.
 */
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { ROOT } from "#harness/root";
import { useServers } from "#harness/servers";
import { sendSignal } from "#harness/signals";
import { waitFor } from "#harness/waits";
import { startMongod } from "../../../../cli/servers/mongod.ts";
import { startRabbit } from "../../../../cli/servers/rabbitmq.ts";
import {
  rabbitmqctl,
  spawnRabbit,
  waitForRabbit,
} from "../../../../cli/servers/rabbitmq-node.ts";
import { isAlive, requirePid, stopProcess } from "../../../../cli/system/processes.ts";

/** A server that can be killed, frozen, and started again with the same port and data. */
export interface BreakableServer {
  readonly url: string;
  readonly pid: number;
  /** Sends SIGKILL, and resolves when the process has exited. */
  kill(): Promise<void>;
  /** Freezes the server with SIGSTOP. Its sockets stay open. */
  hang(): void;
  /** Lets a frozen server continue, with SIGCONT. */
  wake(): void;
  /** Starts the server again after `kill`, with the same port and data. Resolves when the server is ready. */
  start(): Promise<void>;
}

export interface FaultServers {
  readonly dataDir: string;
  readonly mongo: BreakableServer;
  readonly rabbit: BreakableServer & {
    readonly managementUrl: string;
    control(...args: string[]): Promise<string>;
  };
  /** Stops both servers and deletes their data, unless `keep` is set. */
  stop(keep?: boolean): Promise<void>;
}

export const BIN_DIR = join(ROOT, ".data", "bin");
const PORTS = { mongo: 28_117, amqp: 6_672 };
/** Makes RabbitMQ refresh its statistics more often than every 5 s. It still samples the queue depths only every 5 s. */
const RABBIT_SETTINGS = ["collect_statistics_interval = 500"];

/** Starts MongoDB and RabbitMQ, and makes them the default servers for all test environments of this process. */
export async function startFaultServers(): Promise<FaultServers> {
  const dataDir = mkdtempSync(join(tmpdir(), "residents-faults-"));
  const startResults = await Promise.allSettled([
    startBreakableMongo(dataDir),
    startBreakableRabbit(dataDir),
  ]);
  const stop = async (keep = false): Promise<void> => {
    await Promise.all(
      startResults.map((result) =>
        result.status === "fulfilled" ? result.value.end() : undefined,
      ),
    );
    if (!keep) rmSync(dataDir, { recursive: true, force: true });
  };
  const [mongo, rabbit] = startResults;
  if (mongo.status === "fulfilled" && rabbit.status === "fulfilled") {
    const { url: amqpUrl, managementUrl } = rabbit.value;
    useServers({ mongoUrl: mongo.value.url, amqpUrl, managementUrl });
    return { dataDir, mongo: mongo.value, rabbit: rabbit.value, stop };
  }
  await stop();
  throw mongo.status === "rejected"
    ? mongo.reason
    : (rabbit as PromiseRejectedResult).reason;
}

async function startBreakableMongo(
  dataDir: string,
): Promise<BreakableServer & { end(): Promise<void> }> {
  let server = await startMongod({
    dataDir,
    binDir: BIN_DIR,
    port: PORTS.mongo,
    forTests: true,
  });
  const { url } = server;
  // The id of the current mongod process. After a kill, it remains the dead process's id until the next start.
  let pid = server.pid as number;
  const port = Number(new URL(url).port);
  return {
    url,
    get pid() {
      return pid;
    },
    kill: async () => void (await stopProcess(pid, 10_000, "SIGKILL")),
    hang: () => sendSignal(pid, "SIGSTOP"),
    wake: () => sendSignal(pid, "SIGCONT"),
    start: async () => {
      server = await startMongod({ dataDir, binDir: BIN_DIR, port, forTests: true });
      pid = server.pid as number;
      if (server.url !== url)
        throw new Error(`mongod came back at ${server.url}, not at ${url}.`);
    },
    end: async () => {
      sendSignal(pid, "SIGCONT");
      await server.stop();
    },
  };
}

type BreakableRabbit = FaultServers["rabbit"] & { end(): Promise<void> };

async function startBreakableRabbit(dataDir: string): Promise<BreakableRabbit> {
  const server = await startRabbit({
    dataDir,
    binDir: BIN_DIR,
    port: PORTS.amqp,
    settings: RABBIT_SETTINGS,
  });
  const { url, managementUrl, spec } = server;
  let pid = server.pid as number;
  return {
    url,
    managementUrl,
    get pid() {
      return pid;
    },
    kill: async () => {
      // Kills the Erlang VM's process group, including its helpers. Erlang's port mapper (epmd) is not in that group,
      // and survives.
      sendSignal(-pid, "SIGKILL");
      await waitFor(() => !isAlive(pid), {
        deadlineMs: 10_000,
        message: "the end of RabbitMQ",
        everyMs: 10,
      });
    },
    hang: () => sendSignal(-pid, "SIGSTOP"),
    wake: () => sendSignal(-pid, "SIGCONT"),
    start: async () => {
      pid = requirePid(spawnRabbit(spec));
      await waitForRabbit(spec, pid);
    },
    control: (...args) => rabbitmqctl(spec, args),
    end: async () => {
      sendSignal(-pid, "SIGCONT");
      await stopProcess(pid, 12_000);
      await server.stop();
    },
  };
}
