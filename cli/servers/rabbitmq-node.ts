/** Configures and starts a RabbitMQ node that listens on loopback, and runs `rabbitmqctl` against it. */

import type { ChildProcess } from "node:child_process";
import { mkdirSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { buildFolderMarker } from "../system/leftovers.ts";
import { isListening } from "../system/ports.ts";
import { isAlive, readLastLines, runProgram, startServer } from "../system/processes.ts";
import { waitUntilReady } from "../system/wait-until-ready.ts";
import { StartError } from "../terminal/say.ts";
import { findRabbitmqctl, type RabbitProgram } from "./rabbitmq-program.ts";

export interface RabbitPorts {
  amqp: number;
  management: number;
  distribution: number;
  epmd: number;
}

export interface RabbitNodeSpec {
  rabbit: RabbitProgram;
  /**
   * The folder for the configuration, definitions and data. It is also the node's HOME, where Erlang keeps its cookie.
   */
  dir: string;
  /** The file that receives stdout and stderr. */
  log: string;
  /** The Erlang node name, such as `residents@localhost`. */
  name: string;
  ports: RabbitPorts;
  password: string;
  /** Additional lines for rabbitmq.conf. */
  settings?: readonly string[];
}

export const RABBIT_USER = "residents";
const READY_TIMEOUT_MS = 120_000;
/**
 * Deprecated RabbitMQ features that are turned off, so that we can't come to depend on what later versions will remove.
 * `management_metrics_collection` stays on although Residents does not need it, because the management page and API
 * would otherwise show neither queue lengths nor connections.
 */
const DENIED_FEATURES = [
  "amqp_address_v1",
  "amqp_filter_set_bug",
  "global_qos",
  "queue_master_locator",
  "ram_node_type",
  "transient_nonexcl_queues",
];

/** Writes RabbitMQ's configuration files into its folder. Existing queues and messages are kept. */
export function writeRabbitFiles({
  dir,
  ports,
  password,
  settings = [],
}: RabbitNodeSpec): void {
  mkdirSync(dir, { recursive: true, mode: 0o700 });
  const lines = [
    `listeners.tcp.1 = 127.0.0.1:${ports.amqp}`,
    "management.tcp.ip = 127.0.0.1",
    `management.tcp.port = ${ports.management}`,
    `load_definitions = ${join(dir, "definitions.json")}`,
    "vm_memory_high_watermark.relative = 0.4",
    "disk_free_limit.absolute = 200MB",
    // Keeps RabbitMQ 3.10's limit of 128 MiB. Since 4.0 the default is 16 MiB, and a larger response of an action would
    // close the channel of Moleculer's transporter.
    "max_message_size = 134217728",
    "log.console = true",
    "log.console.level = warning",
    "log.file = false",
    ...settings,
  ];
  writeFileSync(join(dir, "rabbitmq.conf"), `${lines.join("\n")}\n`);
  // The deprecated features are set in advanced.config, because RabbitMQ 3.10 rejects unknown keys in rabbitmq.conf.
  const features = DENIED_FEATURES.map((name) => `${name} => false`).join(", ");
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

/**
 * Starts RabbitMQ. The returned process is the Erlang VM, which leads its own process group. Erlang's port mapper epmd
 * keeps running after the VM exits, so the caller must stop it separately.
 */
export function spawnRabbit(spec: RabbitNodeSpec): ChildProcess {
  const { rabbit, log } = spec;
  return startServer({ file: rabbit.server, args: [], env: buildEnvironment(spec), log });
}

export const fetchManagement = (
  { ports, password }: RabbitNodeSpec,
  path: string,
  timeoutMs: number,
): Promise<Response> =>
  fetch(`http://127.0.0.1:${ports.management}/api/${path}`, {
    headers: { authorization: `Basic ${btoa(`${RABBIT_USER}:${password}`)}` },
    signal: AbortSignal.timeout(timeoutMs),
  });

/** Waits until RabbitMQ has created its vhosts, accepts AMQP connections, and passes the check `isUsable`. */
export async function waitForRabbit(
  spec: RabbitNodeSpec,
  pid: number,
  isUsable = async (): Promise<boolean> => true,
): Promise<void> {
  const { ports, log } = spec;
  const isReady = await waitUntilReady(READY_TIMEOUT_MS, async (remainingMs) => {
    if (!isAlive(pid)) throw createCrashError(log);
    const response = await fetchManagement(spec, "vhosts/transporter", remainingMs).catch(
      () => undefined,
    );
    // An existing vhost shows that the definitions are loaded. The AMQP port is checked too, because it opens last.
    return response?.ok === true && (await isListening(ports.amqp)) && isUsable();
  });
  if (!isReady)
    throw new StartError(
      `RabbitMQ is not ready after ${READY_TIMEOUT_MS / 1000} s`,
      `see ${log}`,
    );
}

/**
 * Runs `rabbitmqctl` against the node, and returns its output.
 * @throws Error with that output if the command fails
 */
export async function rabbitmqctl(
  spec: RabbitNodeSpec,
  args: readonly string[],
): Promise<string> {
  const file = findRabbitmqctl(spec.rabbit);
  const { code, output } = await runProgram(file, ["-n", spec.name, ...args], {
    env: buildEnvironment(spec),
  });
  if (code !== 0) throw new Error(`rabbitmqctl ${args.join(" ")}: ${output.trim()}`);
  return output;
}

function buildEnvironment({
  rabbit,
  dir,
  name,
  ports,
}: RabbitNodeSpec): NodeJS.ProcessEnv {
  return {
    ...process.env,
    ...rabbit.env,
    ...buildFolderMarker(dir),
    // Makes the start script `exec` the Erlang VM, so that our signals reach RabbitMQ itself and not a shell.
    RUNNING_UNDER_SYSTEMD: "true",
    HOME: dir,
    // The node name must not depend on the ports, because RabbitMQ finds its stored data by this name.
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

function createCrashError(log: string): StartError {
  const tail = readLastLines(log, 30);
  if (/enospc|no space/i.test(tail))
    return new StartError(
      "RabbitMQ died: the disk is full",
      "free some space below DATA_DIR, then start again",
    );
  return new StartError("RabbitMQ died at its start", `see ${log}`);
}
