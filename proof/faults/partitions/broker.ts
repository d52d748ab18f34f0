/** A member of a RabbitMQ cluster on a machine of its own. */
import { readFileSync, rmSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { parseAllDocuments } from "yaml";
import { RABBIT_USER, writeRabbitFiles } from "../../../cli/servers/rabbitmq-node.ts";
import type { Rabbit } from "../../../cli/servers/rabbitmq-program.ts";
import { isAlive, pidOf, runToEnd, startServer } from "../../../cli/system/processes.ts";
import { commandOn, type Machine } from "../../world/machine.ts";
import { ROOT } from "../../world/root.ts";
import { management } from "../../world/servers.ts";
import { signal } from "../../world/signals.ts";
import { waitFor } from "../../world/waits.ts";

const PORTS = { amqp: 5_672, management: 15_672, distribution: 25_672, epmd: 4_369 };
export const BETWEEN_BROKERS = [PORTS.distribution, PORTS.epmd];
/** Nothing outside the scenario's namespaces can reach the brokers. */
const SECRET = "partitions";
/** Three brokers share the cores with everything else. */
export const FEW_THREADS = "+S 2:2 +sbwt none +sbwtdcpu none +sbwtdio none";
const READY_MS = 240_000;

/** The lines of rabbitmq.conf in our manifests, without those for TLS. */
export function readAdvisedSettings(): string[] {
  const file = join(ROOT, "deploy/kubernetes/production/rabbitmq.yaml");
  const [cluster] = parseAllDocuments(readFileSync(file, "utf8"));
  const lines: string[] = cluster?.toJS().spec.rabbitmq.additionalConfig.split("\n");
  return lines.filter((line) => !line.startsWith("ssl_"));
}

export class Broker {
  readonly machine: Machine;
  readonly name: string;
  readonly #rabbit: Rabbit;
  readonly #dir: string;
  #pid = 0;

  constructor(machine: Machine, rabbit: Rabbit, dataDir: string) {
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

  /** Starts without data. @param seed the member whose cluster it joins */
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
      // Of two lines for a key, the later one counts.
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

  /** Starts with the data that it has. */
  async launch(): Promise<void> {
    const log = `${this.#dir}.log`;
    const command = commandOn(this.machine, this.#rabbit.server, []);
    this.#pid = pidOf(startServer({ ...command, env: this.#env, log }));
    const listens = `/api/health/checks/port-listener/${PORTS.amqp}`;
    await waitFor(() => this.get(listens).catch(() => false), {
      deadlineMs: READY_MS,
      message: `the start of ${this.name}; see ${log}`,
      everyMs: 500,
    });
    await this.run("rabbitmqctl", "await_startup");
  }

  async kill(): Promise<void> {
    signal(-this.#pid, "SIGKILL");
    await waitFor(() => !isAlive(this.#pid), { message: `the end of ${this.name}` });
  }

  /** Asks its management API. */
  get<T>(path: string): Promise<T> {
    return management("GET", path, undefined, { mongoUrl: "", ...this.urls });
  }

  /** Asks the queues' leaders. After a partition, the management API may still show the figures of an earlier one. */
  async listQueues(vhost: string): Promise<{ name: string; messages: number }[]> {
    const options = ["--quiet", "--formatter", "json", "--vhost", vhost];
    return JSON.parse(
      await this.run("rabbitmqctl", "list_queues", ...options, "name", "messages"),
    );
  }

  /** Runs one of RabbitMQ's tools on its machine. @returns what it has printed */
  async run(tool: string, ...given: string[]): Promise<string> {
    const program = join(dirname(this.#rabbit.server), tool);
    const { file, args } = commandOn(this.machine, program, given);
    const { code, output } = await runToEnd(file, args, { env: this.#env });
    if (code !== 0) throw new Error(`${tool} ${given.join(" ")}: ${output.trim()}`);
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
      RABBITMQ_SERVER_ADDITIONAL_ERL_ARGS: FEW_THREADS,
      RABBITMQ_CTL_ERL_ARGS: FEW_THREADS,
      // The tools would print a warning about the locale before their JSON.
      LC_ALL: "C.UTF-8",
      ERL_CRASH_DUMP: "/dev/null",
    };
  }
}
