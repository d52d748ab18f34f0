/** A machine with its own network, processes, name, /etc and /srv, and its members of MongoDB and RabbitMQ. Only for the process of `isolate`. */
import { type ChildProcess, execFileSync, spawn } from "node:child_process";
import { once } from "node:events";
import { mkdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { BIN_DIR } from "../../../cli/installation/folders.ts";
import { findMongod } from "../../../cli/servers/mongod-binary.ts";
import type { Rabbit } from "../../../cli/servers/rabbitmq-program.ts";
import { runToEnd, startServer } from "../../../cli/system/processes.ts";
import { Broker } from "../../../proof/faults/partitions/broker.ts";
import { commandOn, type Machine } from "../../../proof/world/machine.ts";

const COMMAND_MS = 600_000;

/** Mounts a copy of /etc at `folder/etc`, which knows these host names and asks no name server. */
export function mountEtc(folder: string, hosts: string): void {
  mkdirSync(folder);
  const script = `mkdir layers etc srv; mount -t tmpfs tmpfs layers; mkdir layers/upper layers/work
    mount -t overlay -o lowerdir=/etc,upperdir=layers/upper,workdir=layers/work overlay etc; mkdir -p etc/systemd/system`;
  execFileSync("sh", ["-ec", script], { cwd: folder });
  const files = { hosts, "nsswitch.conf": "passwd: files\ngroup: files\nhosts: files\n" };
  for (const [name, text] of Object.entries(files)) {
    rmSync(join(folder, "etc", name), { force: true });
    writeFileSync(join(folder, "etc", name), text);
  }
}

export class Host {
  readonly name: string;
  readonly folder: string;
  readonly broker: Broker;
  readonly #machine: Machine;
  readonly #env: NodeJS.ProcessEnv;
  #init: ChildProcess | undefined;
  #mongod: ChildProcess | undefined;

  constructor(
    name: string,
    machine: Machine,
    site: { folder: string; rabbit: Rabbit; env: NodeJS.ProcessEnv },
  ) {
    this.name = name;
    this.folder = join(site.folder, name);
    this.broker = new Broker(machine, site.rabbit, this.folder);
    this.#machine = machine;
    this.#env = site.env;
  }

  get url(): string {
    return `http://${this.name}:3000`;
  }

  /** @param path below its /srv */
  read(path: string): string {
    return readFileSync(join(this.folder, "srv", path), "utf8");
  }

  async boot(): Promise<void> {
    this.#filter("flush ruleset");
    const script = `hostname ${this.name}; mount --bind etc /etc; mount --bind srv /srv; echo; sleep infinity & wait`;
    const options = ["--uts", "--pid", "--mount-proc", "--fork", "--kill-child"];
    const { file, args } = commandOn(this.#machine, "unshare", [
      ...options,
      "bash",
      "-ec",
      script,
    ]);
    const init = spawn(file, args, {
      cwd: this.folder,
      stdio: ["ignore", "pipe", "inherit"],
    });
    this.#init = init;
    await once(init.stdout, "data", { signal: AbortSignal.timeout(COMMAND_MS) });
  }

  /** Runs a block as root, in /srv. @returns its output @throws Error if one of its lines fails */
  async run(block: string): Promise<string> {
    const of = `/proc/${this.#init?.pid}/ns`;
    const enter = [
      `--net=${of}/net`,
      `--mount=${of}/mnt`,
      `--uts=${of}/uts`,
      `--pid=${of}/pid_for_children`,
    ];
    const { code, output } = await runToEnd(
      "nsenter",
      [...enter, "bash", "-ec", `cd /srv\n${block}`],
      { env: this.#env, timeout: COMMAND_MS },
    );
    writeFileSync(join(this.folder, "srv/journal"), `$ ${block}\n${output}`, {
      flag: "a",
    });
    if (code !== 0) throw new Error(`${this.name}: ${block}\n${output}`);
    return output;
  }

  async startMongod(): Promise<void> {
    const [data, key] = [join(this.folder, "mongo"), join(this.folder, "key")];
    mkdirSync(data, { recursive: true });
    writeFileSync(key, "members", { mode: 0o600 });
    const args = [
      "--replSet=rs0",
      "--bind_ip_all",
      `--dbpath=${data}`,
      `--keyFile=${key}`,
      "--wiredTigerCacheSizeGB=1",
      `--unixSocketPrefix=${this.folder}`,
      "--quiet",
    ];
    const command = commandOn(this.#machine, await findMongod(BIN_DIR), args);
    this.#mongod = startServer({ ...command, log: `${data}.log` });
  }

  /** The packets stop first, so that nobody hears its connections close. */
  async cutPower(): Promise<void> {
    // Loopback stays open, because epmd outlives the broker, and keeps its name until it sees its connection end.
    const chains = Object.entries({ input: "iif", output: "oif" }).map(
      ([hook, side]) =>
        `add chain ip off ${hook} { type filter hook ${hook} priority 0; policy drop; ${side} lo accept; }`,
    );
    this.#filter(["add table ip off", ...chains].join("\n"));
    this.#init?.kill("SIGKILL");
    this.#mongod?.kill("SIGKILL");
    await this.broker.kill();
  }

  #filter(rules: string): void {
    const { file, args } = commandOn(this.#machine, "nft", ["--file", "-"]);
    execFileSync(file, args, { input: `${rules}\n` });
  }
}
