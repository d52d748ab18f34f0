/** One process of the system under fault, with the means to kill, hang and start it again. */
import { type ChildProcess, spawn } from "node:child_process";
import { once } from "node:events";
import { createWriteStream } from "node:fs";
import { compileCacheOf, PRELOAD } from "../../../cli/supervisor/nodes.ts";
import { randomPort } from "../../../cli/system/ports.ts";
import { IMAGE_ENV, IMAGE_FLAGS } from "../../world/deployed.ts";
import { commandOn, type Machine } from "../../world/machine.ts";
import { READY_MS } from "../../world/node-process.ts";
import { ROOT } from "../../world/root.ts";
import { signal } from "../../world/signals.ts";
import { HOW_MUCH, type MemoryAnswer } from "../probe/live-memory.ts";

export interface NodeOptions {
  services: readonly string[];
  /** The file to run. Default: `probe/node.ts`. */
  program?: string;
  /**
   * A crash point from `mixins/util/process/crash-point.ts`; append `:n` to crash on the nth pass. Applies to the first start
   * only.
   */
  crashAt?: string;
  /** Restart it without the crash point whenever it dies, as a supervisor would. */
  restart?: boolean;
  env?: Readonly<Record<string, string>>;
  /** Default: this one. */
  machine?: Machine;
}

export interface Exit {
  code: number | null;
  signal: NodeJS.Signals | null;
  /** performance.now() */
  at: number;
}

const RESTART_MS = 100;
const LIVE_MEMORY_MS = 10_000;

export class FaultNode {
  readonly name: string;
  readonly #options: NodeOptions;
  readonly #env: Readonly<Record<string, string>>;
  readonly #logFile: string;
  #child: ChildProcess | undefined;
  #ready: Promise<void> = Promise.resolve();
  #exited: Promise<Exit> = Promise.resolve({ code: null, signal: null, at: 0 });
  #isUp = false;
  #ended = false;
  #port = 0;
  #metricsPort = 0;
  #text = "";
  /** Every exit so far. */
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
  /** The REST API's address, where the node runs the gateway. */
  get url(): string {
    return `http://${this.#address}:${this.#port}`;
  }
  get #address(): string {
    return this.#options.machine?.address ?? "127.0.0.1";
  }
  /** Resolves when its broker has started; rejects when it died before. */
  get ready(): Promise<void> {
    return this.#ready;
  }
  /** Resolves when the current process exits. */
  get exited(): Promise<Exit> {
    return this.#exited;
  }
  /** Everything printed so far, by all its processes. */
  get log(): string {
    return this.#text;
  }

  async start(crashAt = this.#options.crashAt): Promise<void> {
    this.#ended = false;
    // The port is reused, so that clients can reconnect.
    this.#port ||= await randomPort();
    this.#metricsPort = await randomPort();
    const { services, env, program = "proof/faults/probe/node.ts" } = this.#options;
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
    if (this.#ended) return;
    const { file, args } = commandOn(this.#options.machine, process.execPath, [
      ...IMAGE_FLAGS,
      ...PRELOAD,
      program,
    ]);
    const child = spawn(file, args, {
      cwd: ROOT,
      env: {
        PATH: process.env.PATH ?? "",
        ...IMAGE_ENV,
        NODE_COMPILE_CACHE: compileCacheOf(ROOT),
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
        this.#text = (this.#text + text).slice(-200_000);
        log.write(text);
      });
    this.#exited = new Promise((resolve) => {
      child.once("exit", (code, name) => {
        const exit = { code, signal: name, at: performance.now() };
        this.#isUp = false;
        this.exits.push(exit);
        resolve(exit);
        if (this.#options.restart && !this.#ended)
          setTimeout(() => this.#again(), RESTART_MS);
      });
    });
    child.once("close", () => log.end());
    const ready = Promise.withResolvers<void>();
    child.once("message", () => {
      this.#isUp = true;
      ready.resolve();
    });
    const fail = (reason: string) => () =>
      ready.reject(new Error(`${this.name} ${reason}:\n${this.#text.slice(-2_000)}`));
    const timer = setTimeout(fail(`was not ready after ${READY_MS} ms`), READY_MS);
    void this.#exited.then(fail("died before it was ready"));
    this.#ready = ready.promise.finally(() => clearTimeout(timer));
    this.#ready.catch(() => {});
  }

  #again(): void {
    if (this.#ended) return;
    // If it dies before it is ready, its exit triggers another restart.
    this.start("").catch(() => {});
  }

  /** Sends SIGKILL and waits for the exit. */
  async kill(): Promise<Exit> {
    signal(this.pid, "SIGKILL");
    return this.#exited;
  }
  hang(): void {
    signal(this.pid, "SIGSTOP");
  }
  wake(): void {
    signal(this.pid, "SIGCONT");
  }
  /** Stops it gracefully with SIGTERM, without a restart. */
  async stop(): Promise<Exit> {
    this.#ended = true;
    signal(this.pid, "SIGTERM");
    return this.#exited;
  }
  /** Kills it with SIGKILL, even if it hangs, without a restart. */
  async end(): Promise<void> {
    this.#ended = true;
    if (this.#child && this.#child.exitCode === null && this.#child.signalCode === null)
      await this.kill();
  }

  /** Live memory in MB after a full garbage collection. RSS would include uncollected garbage. */
  async liveMemory(): Promise<number> {
    const child = this.#child;
    if (!this.#isUp || !child)
      throw new Error(`${this.name} is not up, so it can't say what it holds.`);
    const answer = once(child, "message", {
      signal: AbortSignal.timeout(LIVE_MEMORY_MS),
    });
    child.send(HOW_MUCH);
    const [{ heldMb }] = (await answer) as [MemoryAnswer];
    return heldMb;
  }

  /** Sum of a Prometheus counter or gauge over the series that have these labels; NaN when it does not answer. */
  async metric(
    name: string,
    labels: Readonly<Record<string, string>> = {},
  ): Promise<number> {
    try {
      const answer = await fetch(`http://${this.#address}:${this.#metricsPort}/metrics`, {
        signal: AbortSignal.timeout(2_000),
      });
      return sumOf(await answer.text(), name, labels);
    } catch {
      return Number.NaN;
    }
  }
}

/** Sums a metric's matching series; `name` may use dots or underscores. Pure. */
function sumOf(
  text: string,
  name: string,
  labels: Readonly<Record<string, string>>,
): number {
  const wanted = name.replaceAll(".", "_");
  const values = text.split("\n").flatMap((line) => {
    const [, found, shown = "", value] = /^(\w+)(?:\{(.*)\})? (\S+)/.exec(line) ?? [];
    const fits = Object.entries(labels).every(([label, text]) =>
      shown.includes(`${label}="${text}"`),
    );
    return found === wanted && fits ? [Number(value)] : [];
  });
  return values.reduce((sum, value) => sum + value, 0);
}
