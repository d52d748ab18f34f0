/**
 * Starts Residents' own RabbitMQ on loopback. It has its own node name, Erlang cookie, ports and data, so it doesn't
 * interfere with another RabbitMQ on the machine.
 */
import { existsSync, mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { ensureSecret } from "../installation/secrets.ts";
import { stopLeftovers } from "../system/leftovers.ts";
import { claimPort } from "../system/ports.ts";
import { SupervisedProcess } from "../system/supervised-process.ts";
import { formatElapsed, StartError, say } from "../terminal/say.ts";
import { type RunningServer, SERVER_STOP_TIMEOUT_MS } from "./mongod.ts";
import { checkRabbit } from "./rabbit-check.ts";
import { findRabbit, type RabbitData } from "./rabbitmq-binary.ts";
import {
  RABBIT_USER,
  type RabbitNodeSpec,
  type RabbitPorts,
  spawnRabbit,
  waitForRabbit,
  writeRabbitFiles,
} from "./rabbitmq-node.ts";
import { RabbitRecovery, type RecoveryOptions } from "./rabbitmq-recovery.ts";
import { toSeries } from "./versions.ts";

export interface RunningRabbit extends RunningServer {
  /**
   * The URL of the vhost `transporter`, which carries Moleculer's calls. Keep it secret, because anybody who can
   * publish there can call any action.
   */
  transporterUrl: string;
  managementUrl: string;
  /** The node's configuration, which is needed to run `rabbitmqctl` or to restart the node with the same data. */
  spec: RabbitNodeSpec;
  recovery: RabbitRecovery | undefined;
}

export interface RabbitOptions {
  dataDir: string;
  /** The folder for downloaded programs. */
  binDir: string;
  /**
   * The preferred AMQP port. If it is busy, the next free port is used. The node's other ports are derived from this
   * number.
   */
  port: number;
  /** Additional lines for rabbitmq.conf. */
  settings?: readonly string[];
  /** If it is given, RabbitMQ is recovered from a full disk. */
  recovery?: RecoveryOptions | undefined;
  /** Called when RabbitMQ's process has started or exited. */
  onChange?: (() => void) | undefined;
}

/**
 * How long a RabbitMQ that an earlier start has left running may take to stop before it is killed. The limit is
 * generous because RabbitMQ saves its queues during a clean shutdown.
 */
const LEFTOVER_STOP_TIMEOUT_MS = 20_000;

export const rabbitFolder = (dataDir: string): string => join(dataDir, "rabbitmq");

export async function startRabbit({
  dataDir,
  binDir,
  port,
  settings = [],
  recovery: recoveryOptions,
  onChange,
}: RabbitOptions): Promise<RunningRabbit> {
  const startedAt = performance.now();
  const dir = rabbitFolder(dataDir);
  const data = findRabbitData(dir);
  const rabbit = await findRabbit(binDir, data);
  mkdirSync(dir, { recursive: true, mode: 0o700 });
  // The version is recorded before RabbitMQ writes any data, so that an interrupted start can't leave data of an
  // unknown version.
  if (!data) writeFileSync(getVersionPath(dir), rabbit.series ?? "");
  await stopLeftovers(dir, LEFTOVER_STOP_TIMEOUT_MS, "RabbitMQ");
  const ports = await claimRabbitPorts(port);
  const password = ensureSecret(join(dir, "password"));
  const log = join(dataDir, "rabbitmq.log");
  const spec: RabbitNodeSpec = {
    rabbit,
    dir,
    log,
    name: "residents@localhost",
    ports,
    password,
    settings,
  };
  writeRabbitFiles(spec);
  say("RabbitMQ: starting (about 15 s)");
  const recovery = recoveryOptions && new RabbitRecovery(spec, recoveryOptions);
  const server = new SupervisedProcess({
    name: "RabbitMQ",
    launch: () => {
      recovery?.noteLaunch();
      return spawnRabbit(spec);
    },
    mayRestart: recovery && (() => recovery.prepareLaunch()),
    log,
    ...(onChange && { onChange }),
    waitUntilReady: (pid) => waitForRabbit(spec, pid, recovery?.isUsable),
  });
  // Stops the Erlang VM with SIGTERM, which lets it save its quorum queues, and then its remaining helper processes,
  // such as epmd.
  const stop = async (): Promise<void> => {
    await server.stop(SERVER_STOP_TIMEOUT_MS);
    await stopLeftovers(dir, SERVER_STOP_TIMEOUT_MS);
  };
  const url = `amqp://${RABBIT_USER}:${password}@127.0.0.1:${ports.amqp}`;
  const launch = async (): Promise<string> => {
    try {
      const pid = server.start() ?? throwNotStarted(rabbit.server);
      await waitForRabbit(spec, pid, recovery?.isUsable);
      return await checkRabbit(`${url}/events`, "AMQP_URL", {
        waits: !recovery?.isSuspect,
      });
    } catch (error) {
      await stop();
      if (!recovery) throw error;
      await recovery.prepareRetry(error);
      return launch();
    }
  };
  await recovery?.prepareLaunch();
  const version = await launch();
  writeFileSync(getVersionPath(dir), version);
  say(
    `RabbitMQ: ready on port ${ports.amqp}, ${formatElapsed(startedAt)} (version ${version})`,
  );
  return {
    url: `${url}/events`,
    transporterUrl: `${url}/transporter`,
    managementUrl: `http://${RABBIT_USER}:${password}@127.0.0.1:${ports.management}`,
    spec,
    recovery,
    get pid() {
      return server.pid ?? null;
    },
    enableRestarts: () => server.enableRestarts(),
    stop,
  };
}

const getVersionPath = (dir: string): string => join(dir, "version");

/**
 * Returns the folder's existing RabbitMQ data with the release series (such as 4.2) that wrote them, or undefined if
 * there are no data. The same series must open them, because RabbitMQ can neither skip versions nor downgrade.
 */
export function findRabbitData(folder: string): RabbitData | undefined {
  if (!existsSync(join(folder, "mnesia"))) return undefined;
  const file = getVersionPath(folder);
  const version = existsSync(file) ? readFileSync(file, "utf8") : "";
  return { folder, series: toSeries(version) };
}

function throwNotStarted(file: string): never {
  throw new StartError(
    `RabbitMQ could not be started (${file})`,
    "set AMQP_URL to a running one",
  );
}

async function claimRabbitPorts(port: number): Promise<RabbitPorts> {
  const amqp = await claimPort(port);
  const management = await claimPort(port + 10_000, [amqp]);
  const distribution = await claimPort(port + 20_000, [amqp, management]);
  return {
    amqp,
    management,
    distribution,
    epmd: await claimPort(port - 1_300, [amqp, management, distribution]),
  };
}
