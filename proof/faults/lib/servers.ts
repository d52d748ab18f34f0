/** A run's MongoDB and RabbitMQ for fault injection, with their own ports and a temporary data directory. */
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { startMongod } from "../../../cli/servers/mongod.ts";
import { startRabbit } from "../../../cli/servers/rabbitmq.ts";
import {
  rabbitmqctl,
  rabbitReady,
  spawnRabbit,
} from "../../../cli/servers/rabbitmq-node.ts";
import { isAlive, pidOf, stopProcess } from "../../../cli/system/processes.ts";
import { ROOT } from "../../world/root.ts";
import { useServers } from "../../world/servers.ts";
import { signal } from "../../world/signals.ts";
import { waitFor } from "../../world/waits.ts";

/** A server that can be killed, hung and started again with the same port and data. */
export interface Breakable {
  readonly url: string;
  readonly pid: number;
  /** SIGKILL; resolves when it is dead. */
  kill(): Promise<void>;
  /** SIGSTOP: it hangs, its sockets stay open. */
  hang(): void;
  /** SIGCONT. */
  wake(): void;
  /** After `kill`: the same port and data; resolves when it is ready. */
  start(): Promise<void>;
}

export interface FaultServers {
  readonly dataDir: string;
  readonly mongo: Breakable;
  readonly rabbit: Breakable & {
    readonly managementUrl: string;
    control(...args: string[]): Promise<string>;
  };
  /** Stops both servers and deletes their data, unless `keep` is set. */
  stop(keep?: boolean): Promise<void>;
}

export const BIN_DIR = join(ROOT, ".data", "bin");
const PORTS = { mongo: 28_117, amqp: 6_672 };
/** Refreshes statistics more often than the default of 5 s. The samples themselves remain 5 s apart. */
const RABBIT_SETTINGS = ["collect_statistics_interval = 500"];

/** Starts the servers and makes them the default for new worlds. */
export async function startFaultServers(): Promise<FaultServers> {
  const dataDir = mkdtempSync(join(tmpdir(), "residents-faults-"));
  const started = await Promise.allSettled([
    breakableMongo(dataDir),
    breakableRabbit(dataDir),
  ]);
  const stop = async (keep = false): Promise<void> => {
    await Promise.all(
      started.map((one) => (one.status === "fulfilled" ? one.value.end() : undefined)),
    );
    if (!keep) rmSync(dataDir, { recursive: true, force: true });
  };
  const [mongo, rabbit] = started;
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

async function breakableMongo(
  dataDir: string,
): Promise<Breakable & { end(): Promise<void> }> {
  let server = await startMongod({
    dataDir,
    binDir: BIN_DIR,
    port: PORTS.mongo,
    forTests: true,
  });
  const { url } = server;
  // After a kill, this keeps the dead process's id until the next start.
  let pid = server.pid as number;
  const port = Number(new URL(url).port);
  return {
    url,
    get pid() {
      return pid;
    },
    kill: async () => void (await stopProcess(pid, 10_000, "SIGKILL")),
    hang: () => signal(pid, "SIGSTOP"),
    wake: () => signal(pid, "SIGCONT"),
    start: async () => {
      server = await startMongod({ dataDir, binDir: BIN_DIR, port, forTests: true });
      pid = server.pid as number;
      if (server.url !== url)
        throw new Error(`mongod came back at ${server.url}, not at ${url}.`);
    },
    end: async () => {
      signal(pid, "SIGCONT");
      await server.stop();
    },
  };
}

type RabbitOf = FaultServers["rabbit"] & { end(): Promise<void> };

async function breakableRabbit(dataDir: string): Promise<RabbitOf> {
  const started = await startRabbit({
    dataDir,
    binDir: BIN_DIR,
    port: PORTS.amqp,
    settings: RABBIT_SETTINGS,
  });
  const { url, managementUrl, spec } = started;
  let pid = started.pid as number;
  return {
    url,
    managementUrl,
    get pid() {
      return pid;
    },
    kill: async () => {
      // Kills the Erlang VM's process group, including its helpers. epmd is not in it and survives.
      signal(-pid, "SIGKILL");
      await waitFor(() => !isAlive(pid), {
        deadlineMs: 10_000,
        message: "the end of RabbitMQ",
        everyMs: 10,
      });
    },
    hang: () => signal(-pid, "SIGSTOP"),
    wake: () => signal(-pid, "SIGCONT"),
    start: async () => {
      pid = pidOf(spawnRabbit(spec));
      await rabbitReady(spec, pid);
    },
    control: (...args) => rabbitmqctl(spec, args),
    end: async () => {
      signal(-pid, "SIGCONT");
      await stopProcess(pid, 12_000);
      await started.stop();
    },
  };
}
