/** The Moleculer processes of a start. They have log files, and are restarted with back-off. */
import { type ChildProcess, spawn } from "node:child_process";
import { mkdirSync, readdirSync } from "node:fs";
import { findPackageJSON } from "node:module";
import { dirname, join } from "node:path";
import { IS_BUILT, ROOT, WORK_DIR } from "../installation/folders.ts";
import { Kept } from "../system/kept-process.ts";
import { holds, stopLeftOver } from "../system/left-over.ts";
import { appendLog, isWarning } from "../system/logs.ts";
import { StartError, warn } from "../terminal/say.ts";

export interface NodeSpec {
  /** Names it on this machine, in messages and as its log file. */
  id: string;
  services: string[];
  env: NodeJS.ProcessEnv;
}

export interface NodesOptions {
  logDir: string;
  specs: NodeSpec[];
  /** Time limit for shutting down a node before it is killed, in milliseconds. */
  stopMs: number;
  /** Called when pids have changed. */
  onChange: () => void;
}

const GATEWAY = "gateway";

/**
 * Node options for processes with many services. V8 sizes its heap by the machine's memory: on a large one, an idle node
 * kept 105 MB for young objects. With 4 MB for them, collecting took a fifth of a search's time. The node itself limits
 * the growth of the rest (services/shared/node/runtime.ts).
 */
export const NODE_FLAGS = [
  "--disable-warning=ExperimentalWarning",
  "--max-semi-space-size=16",
  // Sharing so small a collection among threads costs more than it saves (measured).
  "--no-parallel-scavenge",
] as const;

/** An installed package needs its overrides in the nodes too. */
export const PRELOAD = [
  ...(IS_BUILT ? ["../installation/overrides.ts"] : []),
  "../system/resolve-cache.ts",
].map((file) => `--import=${new URL(file, import.meta.url)}`);

/** glibc gives each thread its own memory arena, and hardly ever returns it. One arena saves an idle node 10 MB. */
export const NODE_MALLOC = { MALLOC_ARENA_MAX: "1" } as const;

/** NODE_COMPILE_CACHE for all nodes of this folder. Later starts are quicker and need 25 MB less. */
export const compileCacheOf = (root: string): string =>
  join(root, ".data", "compile-cache");

/** Folders in services/ that contain a service. */
export function knownServices(root: string): string[] {
  const folders = readdirSync(join(root, "services"), { withFileTypes: true }).filter(
    (entry) => entry.isDirectory(),
  );
  return folders
    .map((entry) => entry.name)
    .filter((name) =>
      readdirSync(join(root, "services", name)).includes(`${name}.service.ts`),
    );
}

/** Assigns services to nodes. Only the first node runs the gateway, because it owns the port. */
export function planNodes(
  count: number,
  wanted: readonly string[],
  known: readonly string[],
  omitted: readonly string[] = [],
): string[][] {
  const unknown = wanted.filter((name) => !known.includes(name));
  if (unknown.length > 0)
    throw new StartError(
      `SERVICES names ${unknown.join(", ")}, which does not exist`,
      `use some of ${known.join(", ")}`,
    );
  const services = (wanted.length > 0 ? wanted : known).filter(
    (name) => !omitted.includes(name),
  );
  if (services.length === 0)
    throw new StartError(
      `SERVICES names only ${wanted.join(", ")}, which the installation does not have`,
      "name others, or add them to OPTIONAL_SERVICES on every machine",
    );
  return Array.from({ length: count }, (_, index) =>
    index === 0 ? services : services.filter((name) => name !== GATEWAY),
  ).filter((names) => names.length > 0);
}

/** The name of a node in the cluster. @param machine NODE_ID, if it is set */
export function nameNode(machine: string | undefined, index: number): string {
  if (!machine) return `node-${index + 1}`;
  // With a hyphen, the second node of `app` would take the name of the machine `app-2`.
  return index === 0 ? machine : `${machine}.${index + 1}`;
}

/** Nodes of an earlier start that are still shutting down or hanging. They occupy our ports. */
export const stopLeftOverNodes = (logDir: string, stopMs: number): Promise<void> =>
  stopLeftOver(logDir, stopMs, "nodes");

export class Nodes {
  readonly #options: NodesOptions;
  #nodes: ReadonlyMap<string, Kept>;
  readonly #refusal = Promise.withResolvers<string>();

  constructor(options: NodesOptions) {
    this.#options = options;
    mkdirSync(options.logDir, { recursive: true });
    this.#nodes = new Map(options.specs.map((spec) => [spec.id, this.#kept(spec)]));
  }

  get pids(): number[] {
    return [...this.#nodes.values()].flatMap(({ pid }) => pid ?? []);
  }

  /** Rejects with the reason and remedy of the first node that refuses its set-up, which a restart would not cure. */
  async waitForRefusal(): Promise<never> {
    throw new Error(await this.#refusal.promise);
  }

  start(): void {
    for (const node of this.#nodes.values()) {
      node.start();
      node.keep();
    }
  }

  async stop(): Promise<void> {
    const { logDir, stopMs } = this.#options;
    await Promise.all(
      [...this.#nodes].map(async ([id, node]) => {
        if (await node.stop(stopMs)) return;
        warn(
          `${id} did not stop within ${stopMs / 1000} s and was killed (nothing is lost; see the end of ${this.logOf(id)})`,
        );
      }),
    );
    await stopLeftOver(logDir, 0);
  }

  /** @param plan the services of each node from now on */
  async restart(plan: readonly string[][]): Promise<void> {
    await this.stop();
    this.#nodes = new Map(
      this.#options.specs.map((spec, index) => [
        spec.id,
        this.#kept({ ...spec, services: plan[index] ?? spec.services }),
      ]),
    );
    this.start();
  }

  logOf(id: string): string {
    return join(this.#options.logDir, `${id}.log`);
  }

  #kept(spec: NodeSpec): Kept {
    const { onChange } = this.#options;
    return new Kept({
      name: spec.id,
      launch: () => this.#launch(spec),
      log: this.logOf(spec.id),
      onChange,
    });
  }

  #launch(spec: NodeSpec): ChildProcess {
    const { logDir } = this.#options;
    const files = spec.services.map((name) =>
      join(ROOT, `services/${name}/${name}.service.ts`),
    );
    const runner = join(
      dirname(findPackageJSON("moleculer", import.meta.url) as string),
      "bin/moleculer-runner.js",
    );
    const args = [
      "--config",
      join(ROOT, "moleculer.config.ts"),
      "--mask",
      "**/*.service.ts",
      ...files,
    ];
    // The node detects through the IPC channel that its supervisor was killed, and stops.
    const child = spawn(process.execPath, [...NODE_FLAGS, ...PRELOAD, runner, ...args], {
      cwd: WORK_DIR,
      env: { ...NODE_MALLOC, ...spec.env, ...holds(logDir) },
      stdio: ["ignore", "pipe", "pipe", "ipc"],
      detached: true,
    });
    this.#keepLog(spec.id, child);
    return child;
  }

  /** Writes all output to the log file, and warnings and errors also to the console. */
  #keepLog(id: string, child: ChildProcess): void {
    for (const stream of [child.stdout, child.stderr]) {
      let rest = "";
      stream?.setEncoding("utf8").on("data", (chunk: string) => {
        const lines = (rest + chunk).split("\n");
        rest = lines.pop() ?? "";
        appendLog(this.logOf(id), lines.map((line) => `${line}\n`).join(""));
        for (const line of lines.filter(isWarning)) {
          console.log(`[${id}] ${line}`);
          const refusal = line.includes("[Runner]") && line.split("SetupError: ")[1];
          if (refusal) this.#refusal.resolve(refusal);
        }
      });
    }
  }
}
