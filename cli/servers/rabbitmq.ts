/** A private RabbitMQ node on loopback with its own name, cookie, ports and data. */
import { existsSync, mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { ensureSecret } from "../installation/secrets.ts";
import { Kept } from "../system/kept-process.ts";
import { stopLeftOver } from "../system/left-over.ts";
import { claimPort } from "../system/ports.ts";
import { StartError, say, seconds } from "../terminal/say.ts";
import { type RunningServer, SERVER_STOP_MS } from "./mongod.ts";
import { checkRabbit } from "./rabbit-check.ts";
import { findRabbit, type RabbitData } from "./rabbitmq-binary.ts";
import {
  RABBIT_USER,
  type RabbitNodeSpec,
  type RabbitPorts,
  rabbitReady,
  spawnRabbit,
  writeRabbitFiles,
} from "./rabbitmq-node.ts";
import { seriesOf } from "./versions.ts";

export interface RunningRabbit extends RunningServer {
  /** The vhost `transporter`. Whoever can write there can call any action. */
  transporterUrl: string;
  managementUrl: string;
  /** For `rabbitmqctl`, and for restarting with the same data. */
  spec: RabbitNodeSpec;
}

export interface RabbitOptions {
  dataDir: string;
  /** Folder for unpacked programs. */
  binDir: string;
  /** First AMQP port to try. The other ports depend on it. */
  port: number;
  /** Additional lines for rabbitmq.conf. */
  settings?: readonly string[];
  /** For code of earlier commits, which uses features that RabbitMQ has deprecated. */
  permitsDeprecated?: boolean | undefined;
  /** Called when its pid has changed. */
  onChange?: (() => void) | undefined;
}

/** It saves its queues during a clean shutdown. */
const LEFT_OVER_STOP_MS = 20_000;

export const rabbitFolder = (dataDir: string): string => join(dataDir, "rabbitmq");

export async function startRabbit({
  dataDir: base,
  binDir,
  port,
  settings = [],
  permitsDeprecated,
  onChange,
}: RabbitOptions): Promise<RunningRabbit> {
  const since = performance.now();
  const dir = rabbitFolder(base);
  const data = findRabbitData(dir);
  const rabbit = await findRabbit(binDir, data);
  mkdirSync(dir, { recursive: true, mode: 0o700 });
  // Before the first data, because this start may be interrupted.
  if (!data) writeFileSync(versionFile(dir), rabbit.series ?? "");
  await stopLeftOver(dir, LEFT_OVER_STOP_MS, "RabbitMQ");
  const ports = await freeRabbitPorts(port);
  const password = ensureSecret(join(dir, "password"));
  const log = join(base, "rabbitmq.log");
  const spec: RabbitNodeSpec = {
    rabbit,
    dir,
    log,
    name: "residents@localhost",
    ports,
    password,
    settings,
    permitsDeprecated,
  };
  writeRabbitFiles(spec);
  say("RabbitMQ: starting (about 15 s)");
  const server = new Kept({
    name: "RabbitMQ",
    launch: () => spawnRabbit(spec),
    log,
    ...(onChange && { onChange }),
    ready: (pid) => rabbitReady(spec, pid),
  });
  // On SIGTERM, the Erlang VM saves its quorum queues. Its private epmd is stopped last.
  const stop = async (): Promise<void> => {
    await server.stop(SERVER_STOP_MS);
    await stopLeftOver(dir, SERVER_STOP_MS);
  };
  try {
    await rabbitReady(spec, server.start() ?? notStarted(rabbit.server));
  } catch (error) {
    await stop();
    throw error;
  }
  const url = `amqp://${RABBIT_USER}:${password}@127.0.0.1:${ports.amqp}`;
  const version = await checkRabbit(`${url}/events`);
  writeFileSync(versionFile(dir), version);
  say(`RabbitMQ: ready on port ${ports.amqp}, ${seconds(since)} (version ${version})`);
  return {
    url: `${url}/events`,
    transporterUrl: `${url}/transporter`,
    managementUrl: `http://${RABBIT_USER}:${password}@127.0.0.1:${ports.management}`,
    spec,
    get pid() {
      return server.pid ?? null;
    },
    keep: () => server.keep(),
    stop,
  };
}

const versionFile = (dir: string): string => join(dir, "version");

/** RabbitMQ can neither skip versions nor go back, so data stay with the series that wrote them. */
export function findRabbitData(folder: string): RabbitData | undefined {
  if (!existsSync(join(folder, "mnesia"))) return undefined;
  const file = versionFile(folder);
  const version = existsSync(file) ? readFileSync(file, "utf8") : "";
  return { folder, series: seriesOf(version) };
}

function notStarted(file: string): never {
  throw new StartError(
    `RabbitMQ could not be started (${file})`,
    "set AMQP_URL to a running one",
  );
}

async function freeRabbitPorts(port: number): Promise<RabbitPorts> {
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
