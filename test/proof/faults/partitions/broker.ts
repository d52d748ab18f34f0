/** A member of a RabbitMQ cluster that runs on its own simulated machine (a Linux network namespace). */
import { readFileSync, rmSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { parseAllDocuments } from "yaml";
import { buildMachineCommand, type Machine } from "#harness/machine";
import { ROOT } from "#harness/root";
import { callManagementApi } from "#harness/servers";
import { sendSignal } from "#harness/signals";
import { waitFor } from "#harness/waits";
import { RABBIT_USER, writeRabbitFiles } from "../../../../cli/servers/rabbitmq-node.ts";
import type { RabbitProgram } from "../../../../cli/servers/rabbitmq-program.ts";
import {
  isAlive,
  requirePid,
  runProgram,
  startServer,
} from "../../../../cli/system/processes.ts";

const PORTS = { amqp: 5_672, management: 15_672, distribution: 25_672, epmd: 4_369 };
export const CLUSTER_PORTS = [PORTS.distribution, PORTS.epmd];
/**
 * The password and Erlang cookie. A fixed value is safe, because only the scenario's network namespaces can reach the
 * brokers.
 */
const SECRET = "partitions";
/**
 * Erlang flags for two scheduler threads without busy waiting, because three brokers share the CPU with the rest of the
 * test.
 */
export const FEW_THREADS_FLAGS = "+S 2:2 +sbwt none +sbwtdcpu none +sbwtdio none";
const READY_TIMEOUT_MS = 240_000;

/** Returns the lines of rabbitmq.conf from our Kubernetes manifest for production, without the TLS settings. */
export function readRecommendedSettings(): string[] {
  const file = join(ROOT, "deploy/kubernetes/production/rabbitmq.yaml");
  const [cluster] = parseAllDocuments(readFileSync(file, "utf8"));
  const lines: string[] = cluster?.toJS().spec.rabbitmq.additionalConfig.split("\n");
  return lines.filter((line) => !line.startsWith("ssl_"));
}

export class Broker {
  readonly machine: Machine;
  readonly name: string;
  readonly #rabbit: RabbitProgram;
  readonly #dir: string;
  #pid = 0;

  constructor(machine: Machine, rabbit: RabbitProgram, dataDir: string) {
    this.machine = machine;
    this.name = `rabbit@${machine.address}`;
    this.#rabbit = rabbit;
    this.#dir = join(dataDir, this.name);
  }

  get urls(): { amqpUrl: string; managementUrl: string } {
    const { address } = this.machine;
    return {
      amqpUrl: `amqp://${RABBIT_USER}:${SECRET}@${address}:${PORTS.amqp}`,
      managementUrl: `http://${address}:${PORTS.management}`,
    };
  }

  /**
   * Deletes the broker's data, writes its configuration, and starts it.
   * @param seed a member of the cluster that this broker should join
   */
  async start(settings: readonly string[], seed?: Broker): Promise<void> {
    const [dir, log] = [this.#dir, `${this.#dir}.log`];
    const discovery = seed && [
      "cluster_formation.peer_discovery_backend = classic_config",
      `cluster_formation.classic_config.nodes.1 = ${seed.name}`,
      `cluster_formation.classic_config.nodes.2 = ${this.name}`,
    ];
    rmSync(dir, { recursive: true, force: true });
    writeRabbitFiles({
      rabbit: this.#rabbit,
      dir,
      log,
      name: this.name,
      ports: PORTS,
      password: SECRET,
      // These lines override the defaults, because RabbitMQ uses the last line for each key.
      settings: [
        `listeners.tcp.1 = 0.0.0.0:${PORTS.amqp}`,
        "management.tcp.ip = 0.0.0.0",
        "collect_statistics_interval = 500",
        ...(discovery ?? []),
        ...settings,
      ],
    });
    writeFileSync(join(dir, ".erlang.cookie"), SECRET, { mode: 0o400 });
    await this.launch();
  }

  /** Starts the broker with its existing data, and waits until it has booted. */
  async launch(): Promise<void> {
    const log = `${this.#dir}.log`;
    const command = buildMachineCommand(this.machine, this.#rabbit.server, []);
    this.#pid = requirePid(startServer({ ...command, env: this.#env, log }));
    const listenerCheckPath = `/api/health/checks/port-listener/${PORTS.amqp}`;
    await waitFor(() => this.get(listenerCheckPath).catch(() => false), {
      deadlineMs: READY_TIMEOUT_MS,
      message: `the start of ${this.name}; see ${log}`,
      everyMs: 500,
    });
    await this.run("rabbitmqctl", "await_startup");
  }

  async kill(): Promise<void> {
    sendSignal(-this.#pid, "SIGKILL");
    await waitFor(() => !isAlive(this.#pid), { message: `the end of ${this.name}` });
  }

  /** Sends a GET request to this broker's management API. */
  get<T>(path: string): Promise<T> {
    return callManagementApi("GET", path, undefined, { mongoUrl: "", ...this.urls });
  }

  /**
   * Returns the queue depths from `rabbitmqctl`, which asks each queue's leader. The management API is not used,
   * because after a partition it may still show the figures of an earlier leader.
   */
  async listQueues(vhost: string): Promise<{ name: string; messages: number }[]> {
    const options = ["--quiet", "--formatter", "json", "--vhost", vhost];
    return JSON.parse(
      await this.run("rabbitmqctl", "list_queues", ...options, "name", "messages"),
    );
  }

  /** Runs a RabbitMQ command-line tool, such as `rabbitmqctl`, on this broker's machine, and returns its output. */
  async run(tool: string, ...toolArgs: string[]): Promise<string> {
    const program = join(dirname(this.#rabbit.server), tool);
    const { file, args } = buildMachineCommand(this.machine, program, toolArgs);
    const { code, output } = await runProgram(file, args, { env: this.#env });
    if (code !== 0) throw new Error(`${tool} ${toolArgs.join(" ")}: ${output.trim()}`);
    return output;
  }

  get #env(): NodeJS.ProcessEnv {
    const dir = this.#dir;
    return {
      ...process.env,
      ...this.#rabbit.env,
      RUNNING_UNDER_SYSTEMD: "true",
      HOME: dir,
      RABBITMQ_NODENAME: this.name,
      RABBITMQ_USE_LONGNAME: "true",
      RABBITMQ_CONFIG_FILE: join(dir, "rabbitmq.conf"),
      RABBITMQ_ADVANCED_CONFIG_FILE: join(dir, "advanced.config"),
      RABBITMQ_ENABLED_PLUGINS_FILE: join(dir, "enabled_plugins"),
      RABBITMQ_CONF_ENV_FILE: join(dir, "absent"),
      RABBITMQ_MNESIA_BASE: join(dir, "data"),
      RABBITMQ_LOG_BASE: join(dir, "log"),
      RABBITMQ_SERVER_ADDITIONAL_ERL_ARGS: FEW_THREADS_FLAGS,
      RABBITMQ_CTL_ERL_ARGS: FEW_THREADS_FLAGS,
      // Without a UTF-8 locale, RabbitMQ's command-line tools would print a warning before their JSON.
      LC_ALL: "C.UTF-8",
      ERL_CRASH_DUMP: "/dev/null",
    };
  }
}
