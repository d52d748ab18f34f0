/** A node of the system under test. It runs as a child process, which a scenario can kill, freeze and restart. */
import { type ChildProcess, spawn } from "node:child_process";
import { once } from "node:events";
import { createWriteStream } from "node:fs";
import { IMAGE_ENV, IMAGE_FLAGS } from "#harness/deployed";
import { buildMachineCommand, type Machine } from "#harness/machine";
import { NODE_READY_TIMEOUT_MS } from "#harness/node-process";
import { ROOT } from "#harness/root";
import { sendSignal } from "#harness/signals";
import { getCompileCacheDir, PRELOAD_FLAGS } from "../../../../cli/supervisor/nodes.ts";
import { claimRandomPort } from "../../../../cli/system/ports.ts";
import type { CrashRequest } from "../probe/crash-requests.ts";
import { MEMORY_REQUEST, type MemoryReply } from "../probe/live-memory.ts";

export interface NodeOptions {
  services: readonly string[];
  /** The file to run. The default is `probe/node.ts`. */
  program?: string;
  /**
   * The crash point at which the process kills itself, such as `relay.after-confirm` (see `CRASH_POINTS`). With the
   * suffix `:3`, the process crashes the third time that it gets there. An automatic restart ignores this option.
   */
  crashAt?: string;
  /** Whether to restart the process whenever it dies, as a supervisor would. */
  restart?: boolean;
  env?: Readonly<Record<string, string>>;
  /** The simulated machine (a network namespace) to run on. By default, the process runs on the test's own host. */
  machine?: Machine;
}

export interface Exit {
  code: number | null;
  signal: NodeJS.Signals | null;
  /** The time of the exit, as a value of `performance.now()`. */
  at: number;
}

const RESTART_DELAY_MS = 100;
const REPLY_TIMEOUT_MS = 10_000;

export class FaultNode {
  readonly name: string;
  readonly #options: NodeOptions;
  readonly #env: Readonly<Record<string, string>>;
  readonly #logFile: string;
  #child: ChildProcess | undefined;
  #ready: Promise<void> = Promise.resolve();
  #exited: Promise<Exit> = Promise.resolve({ code: null, signal: null, at: 0 });
  #isUp = false;
  #isStopped = false;
  #port = 0;
  #metricsPort = 0;
  #output = "";
  /** The exits of this node's processes so far. A node that is restarted can have several. */
  readonly exits: Exit[] = [];

  constructor(
    name: string,
    options: NodeOptions,
    env: Readonly<Record<string, string>>,
    logFile: string,
  ) {
    this.name = name;
    this.#options = options;
    this.#env = env;
    this.#logFile = logFile;
  }

  get pid(): number {
    return this.#child?.pid ?? 0;
  }
  get isUp(): boolean {
    return this.#isUp;
  }
  /** The address of the REST API. It responds only if this node runs the gateway. */
  get url(): string {
    return `http://${this.#address}:${this.#port}`;
  }
  get #address(): string {
    return this.#options.machine?.address ?? "127.0.0.1";
  }
  /** Resolves when the node's Moleculer broker has started. Rejects if the process dies first or starts too slowly. */
  get ready(): Promise<void> {
    return this.#ready;
  }
  /** Resolves when the current process exits. */
  get exited(): Promise<Exit> {
    return this.#exited;
  }
  /** The last 200,000 characters that the node has printed, across restarts. */
  get log(): string {
    return this.#output;
  }

  async start(crashAt = this.#options.crashAt): Promise<void> {
    this.#isStopped = false;
    // A restarted node keeps its port, so that clients can reconnect.
    this.#port ||= await claimRandomPort();
    this.#metricsPort = await claimRandomPort();
    const { services, env, program = "test/proof/faults/probe/node.ts" } = this.#options;
    const settings = {
      ...this.#env,
      SERVICES: services.join(","),
      NODE_ID: `${this.#env.DB_PREFIX}-${this.name}`,
      HOST: this.#address,
      METRICS_HOST: this.#address,
      PORT: String(this.#port),
      METRICS_PORT: String(this.#metricsPort),
      ...(crashAt !== undefined && { CRASH_AT: crashAt }),
      ...env,
    };
    if (this.#isStopped) return;
    const { file, args } = buildMachineCommand(this.#options.machine, process.execPath, [
      ...IMAGE_FLAGS,
      ...PRELOAD_FLAGS,
      program,
    ]);
    const child = spawn(file, args, {
      cwd: ROOT,
      env: {
        PATH: process.env.PATH ?? "",
        ...IMAGE_ENV,
        NODE_COMPILE_CACHE: getCompileCacheDir(ROOT),
        ...settings,
      },
      stdio: ["ignore", "pipe", "pipe", "ipc"],
    });
    this.#watch(child);
    await this.#ready;
  }

  #watch(child: ChildProcess): void {
    this.#child = child;
    const log = createWriteStream(this.#logFile, { flags: "a" });
    for (const stream of [child.stdout, child.stderr])
      stream?.setEncoding("utf8").on("data", (text: string) => {
        this.#output = (this.#output + text).slice(-200_000);
        log.write(text);
      });
    this.#exited = new Promise((resolve) => {
      child.once("exit", (code, signalName) => {
        const exit = { code, signal: signalName, at: performance.now() };
        this.#isUp = false;
        this.exits.push(exit);
        resolve(exit);
        if (this.#options.restart && !this.#isStopped)
          setTimeout(() => this.#restart(), RESTART_DELAY_MS);
      });
    });
    child.once("close", () => log.end());
    const ready = Promise.withResolvers<void>();
    child.once("message", () => {
      this.#isUp = true;
      ready.resolve();
    });
    const fail = (reason: string) => () =>
      ready.reject(new Error(`${this.name} ${reason}:\n${this.#output.slice(-2_000)}`));
    const timer = setTimeout(
      fail(`was not ready after ${NODE_READY_TIMEOUT_MS} ms`),
      NODE_READY_TIMEOUT_MS,
    );
    void this.#exited.then(fail("died before it was ready"));
    this.#ready = ready.promise.finally(() => clearTimeout(timer));
    this.#ready.catch(() => {});
  }

  #restart(): void {
    if (this.#isStopped) return;
    // The rejection is ignored, because a process that dies before it is ready is restarted again by the exit handler.
    this.start("").catch(() => {});
  }

  /** Sends SIGKILL and waits for the exit. */
  async kill(): Promise<Exit> {
    sendSignal(this.pid, "SIGKILL");
    return this.#exited;
  }
  hang(): void {
    sendSignal(this.pid, "SIGSTOP");
  }
  wake(): void {
    sendSignal(this.pid, "SIGCONT");
  }
  /** Stops the process gracefully with SIGTERM, and doesn't restart it. */
  async stop(): Promise<Exit> {
    this.#isStopped = true;
    sendSignal(this.pid, "SIGTERM");
    return this.#exited;
  }
  /** Kills the process with SIGKILL, even if it is frozen, and doesn't restart it. */
  async end(): Promise<void> {
    this.#isStopped = true;
    if (this.#child && this.#child.exitCode === null && this.#child.signalCode === null)
      await this.kill();
  }

  /** Asks the process how many MB it uses after a full garbage collection. Its RSS would also include garbage. */
  async measureLiveMemory(): Promise<number> {
    return ((await this.#ask(MEMORY_REQUEST)) as MemoryReply).heldMb;
  }

  /**
   * Makes the running process crash the next time that it reaches the crash point. With the option `crashAt`, a
   * transaction that a service runs at its start would already cause the crash.
   */
  async armCrash(crashAt: string): Promise<void> {
    await this.#ask({ crashAt });
  }

  async #ask(request: typeof MEMORY_REQUEST | CrashRequest): Promise<unknown> {
    const child = this.#child;
    if (!this.#isUp || !child)
      throw new Error(`${this.name} is not up, so it can't be asked.`);
    const reply = once(child, "message", {
      signal: AbortSignal.timeout(REPLY_TIMEOUT_MS),
    });
    child.send(request);
    return (await reply)[0];
  }

  /**
   * Returns the sum of all series of a Prometheus counter or gauge that have these labels, or NaN if the node doesn't
   * respond.
   */
  async readMetric(
    name: string,
    labels: Readonly<Record<string, string>> = {},
  ): Promise<number> {
    try {
      const response = await fetch(
        `http://${this.#address}:${this.#metricsPort}/metrics`,
        {
          signal: AbortSignal.timeout(2_000),
        },
      );
      return sumMetric(await response.text(), name, labels);
    } catch {
      return Number.NaN;
    }
  }
}

/** Sums the series in Prometheus output that have this name and these labels. Dots in `name` stand for underscores. */
function sumMetric(
  text: string,
  name: string,
  labels: Readonly<Record<string, string>>,
): number {
  const metricName = name.replaceAll(".", "_");
  const values = text.split("\n").flatMap((line) => {
    const [, seriesName, labelText = "", value] =
      /^(\w+)(?:\{(.*)\})? (\S+)/.exec(line) ?? [];
    const hasLabels = Object.entries(labels).every(([label, text]) =>
      labelText.includes(`${label}="${text}"`),
    );
    return seriesName === metricName && hasLabels ? [Number(value)] : [];
  });
  return values.reduce((sum, value) => sum + value, 0);
}
