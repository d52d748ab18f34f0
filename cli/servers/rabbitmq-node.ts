/** A RabbitMQ node on loopback: configuration, environment, start, and `rabbitmqctl`. */

import type { ChildProcess } from "node:child_process";
import { mkdirSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { becomesReady } from "../system/becomes-ready.ts";
import { holds } from "../system/left-over.ts";
import { isListening } from "../system/ports.ts";
import { isAlive, lastLines, runToEnd, startServer } from "../system/processes.ts";
import { StartError } from "../terminal/say.ts";
import { findRabbitmqctl, type Rabbit } from "./rabbitmq-program.ts";

export interface RabbitPorts {
  amqp: number;
  management: number;
  distribution: number;
  epmd: number;
}

export interface RabbitNodeSpec {
  rabbit: Rabbit;
  /** Folder for configuration, definitions and data. It is also the node's HOME with its cookie. */
  dir: string;
  /** File for stdout and stderr. */
  log: string;
  /** Erlang's node name: `residents@localhost`. */
  name: string;
  ports: RabbitPorts;
  password: string;
  /** Additional lines for rabbitmq.conf. */
  settings?: readonly string[];
  /** For code of earlier commits, which uses features that RabbitMQ has deprecated. */
  permitsDeprecated?: boolean | undefined;
}

export const RABBIT_USER = "residents";
const READY_MS = 120_000;
/**
 * What later versions will refuse is refused today. `management_metrics_collection` is the exception: the product does
 * not need it, but without it the management page and API show neither queue lengths nor connections.
 */
const DENIED_FEATURES = [
  "amqp_address_v1",
  "amqp_filter_set_bug",
  "global_qos",
  "queue_master_locator",
  "ram_node_type",
  "transient_nonexcl_queues",
];

/** Writes the configuration files. Existing data are kept. */
export function writeRabbitFiles({
  dir,
  ports,
  password,
  settings = [],
  permitsDeprecated = false,
}: RabbitNodeSpec): void {
  mkdirSync(dir, { recursive: true, mode: 0o700 });
  const lines = [
    `listeners.tcp.1 = 127.0.0.1:${ports.amqp}`,
    "management.tcp.ip = 127.0.0.1",
    `management.tcp.port = ${ports.management}`,
    `load_definitions = ${join(dir, "definitions.json")}`,
    "vm_memory_high_watermark.relative = 0.4",
    "disk_free_limit.absolute = 200MB",
    // As in 3.10. Since 4.0 the default is 16 MiB, and a larger answer would close the transporter's channel.
    "max_message_size = 134217728",
    "log.console = true",
    "log.console.level = warning",
    "log.file = false",
    ...settings,
  ];
  writeFileSync(join(dir, "rabbitmq.conf"), `${lines.join("\n")}\n`);
  // Not in rabbitmq.conf, where 3.10 refuses a key that it does not know.
  const features = DENIED_FEATURES.map((name) => `${name} => ${permitsDeprecated}`).join(
    ", ",
  );
  writeFileSync(
    join(dir, "advanced.config"),
    `[{rabbit, [{permit_deprecated_features, #{${features}}}]}].\n`,
  );
  writeFileSync(join(dir, "enabled_plugins"), "[rabbitmq_management].\n");
  const vhosts = ["events", "transporter"];
  const permissions = vhosts.map((vhost) => ({
    user: RABBIT_USER,
    vhost,
    configure: ".*",
    write: ".*",
    read: ".*",
  }));
  const users = [{ name: RABBIT_USER, password, tags: "administrator" }];
  const definitions = { users, vhosts: vhosts.map((name) => ({ name })), permissions };
  writeFileSync(join(dir, "definitions.json"), JSON.stringify(definitions), {
    mode: 0o600,
  });
}

/** The pid belongs to the Erlang VM, which leads its own process group. epmd continues after it. */
export function spawnRabbit(spec: RabbitNodeSpec): ChildProcess {
  const { rabbit, log } = spec;
  return startServer({ file: rabbit.server, args: [], env: environment(spec), log });
}

/** Waits until the vhosts are available. */
export async function rabbitReady(
  { ports, password, log }: RabbitNodeSpec,
  pid: number,
): Promise<void> {
  const authorization = `Basic ${Buffer.from(`${RABBIT_USER}:${password}`).toString("base64")}`;
  const isReady = await becomesReady(READY_MS, async (leftMs) => {
    if (!isAlive(pid)) throw died(log);
    const response = await fetch(
      `http://127.0.0.1:${ports.management}/api/vhosts/transporter`,
      { headers: { authorization }, signal: AbortSignal.timeout(leftMs) },
    ).catch(() => undefined);
    // The definitions are loaded, but the AMQP port opens last.
    return response?.ok === true && isListening(ports.amqp);
  });
  if (!isReady)
    throw new StartError(
      `RabbitMQ is not ready after ${READY_MS / 1000} s`,
      `see ${log}`,
    );
}

/** @throws Error with the output of `rabbitmqctl` */
export async function rabbitmqctl(
  spec: RabbitNodeSpec,
  args: readonly string[],
): Promise<string> {
  const file = findRabbitmqctl(spec.rabbit);
  const { code, output } = await runToEnd(file, ["-n", spec.name, ...args], {
    env: environment(spec),
  });
  if (code !== 0) throw new Error(`rabbitmqctl ${args.join(" ")}: ${output.trim()}`);
  return output;
}

function environment({ rabbit, dir, name, ports }: RabbitNodeSpec): NodeJS.ProcessEnv {
  return {
    ...process.env,
    ...rabbit.env,
    ...holds(dir),
    // Makes the start script replace itself by the Erlang VM, so that signals reach the broker itself.
    RUNNING_UNDER_SYSTEMD: "true",
    HOME: dir,
    // Depends on the data directory, so that the data are found again with other ports.
    RABBITMQ_NODENAME: name,
    RABBITMQ_MNESIA_BASE: join(dir, "mnesia"),
    RABBITMQ_LOG_BASE: join(dir, "log"),
    RABBITMQ_CONFIG_FILE: join(dir, "rabbitmq.conf"),
    RABBITMQ_ADVANCED_CONFIG_FILE: join(dir, "advanced.config"),
    RABBITMQ_CONF_ENV_FILE: join(dir, "no-env-file.conf"),
    RABBITMQ_ENABLED_PLUGINS_FILE: join(dir, "enabled_plugins"),
    RABBITMQ_NODE_IP_ADDRESS: "127.0.0.1",
    RABBITMQ_NODE_PORT: String(ports.amqp),
    RABBITMQ_DIST_PORT: String(ports.distribution),
    RABBITMQ_SERVER_ADDITIONAL_ERL_ARGS: "-kernel inet_dist_use_interface {127,0,0,1}",
    ERL_EPMD_PORT: String(ports.epmd),
    ERL_EPMD_ADDRESS: "127.0.0.1",
    ERL_CRASH_DUMP: "/dev/null",
  };
}

function died(log: string): StartError {
  const tail = lastLines(log, 30);
  if (/enospc|no space/i.test(tail))
    return new StartError(
      "RabbitMQ died: the disk is full",
      "free some space below DATA_DIR, then start again",
    );
  return new StartError("RabbitMQ died at its start", `see ${log}`);
}
