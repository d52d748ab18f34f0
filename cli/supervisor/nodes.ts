/**
 * Runs the Moleculer nodes of `npm start` as child processes. Each node has a log file, and is restarted with back-off
 * if it exits.
 */
import { type ChildProcess, spawn } from "node:child_process";
import { mkdirSync, readdirSync } from "node:fs";
import { findPackageJSON } from "node:module";
import { dirname, join } from "node:path";
import { IS_BUILT, ROOT, WORK_DIR } from "../installation/folders.ts";
import { buildFolderMarker, stopLeftovers } from "../system/leftovers.ts";
import { appendLog, isWarning } from "../system/logs.ts";
import { SupervisedProcess } from "../system/supervised-process.ts";
import { StartError, warn } from "../terminal/say.ts";

export interface NodeSpec {
  /** The node's name on this machine, such as `node-1`. It appears in messages and names the log file. */
  id: string;
  services: string[];
  env: NodeJS.ProcessEnv;
  /** Further options for Node.js, such as `--inspect`. */
  flags?: readonly string[] | undefined;
}

export interface NodesOptions {
  logDir: string;
  /** Marks the nodes and their children, so that a stop finds them all. The default is `logDir`. */
  marker?: string;
  specs: NodeSpec[];
  /** Time limit for shutting down a node before it is killed, in milliseconds. */
  stopMs: number;
  /** Called when a node's process has started or exited. */
  onChange: () => void;
  /**
   * Whether the nodes restart when a developer saves a file. Their whole output is then printed, and not only their
   * warnings and errors. A node that fails to start waits for the next save.
   */
  isWatched?: boolean;
}

const GATEWAY = "gateway";

/** Matches the first line of a report that a node can't load or start its services. The node exits after it. */
const START_FAILURE = /^\S*\[Runner\]|^\S+ ERROR \S*BROKER: Failed to load service/;

/**
 * How long a node may take to shut down, in addition to DRAIN_NOTICE_MS, before it is killed. Killing it loses no data.
 * MongoDB and RabbitMQ get another 6 s afterwards, so by default a shutdown takes up to about 15 s.
 */
export const NODE_STOP_TIMEOUT_MS = 8_000;

/**
 * The Node.js flags for each node. They limit V8's young generation (the semi-space) to 16 MB, because V8 sizes it by
 * the machine's memory, and an idle node on a large machine kept 105 MB for it. With 4 MB, garbage collection took a
 * fifth of a search request's time. The node limits the rest of its heap itself, at run time.
 */
export const NODE_FLAGS = [
  "--disable-warning=ExperimentalWarning",
  "--max-semi-space-size=16",
  // In measurements, collecting such a small young generation with several threads cost more than it saved.
  "--no-parallel-scavenge",
] as const;

/** The `--import` flags for a node process. In the installed package, they load the hook for our dependency overrides. */
export const PRELOAD_FLAGS = IS_BUILT
  ? [`--import=${new URL("../installation/overrides.ts", import.meta.url)}`]
  : [];

/**
 * Limits glibc's malloc to one memory arena, which saves an idle node 10 MB. By default, each thread gets its own
 * arena, whose memory is hardly ever returned to the system.
 */
export const MALLOC_ENV = { MALLOC_ARENA_MAX: "1" } as const;

/**
 * Returns the folder for NODE_COMPILE_CACHE, which all nodes share. With the cache, later starts are faster and need 25
 * MB less memory.
 */
export const getCompileCacheDir = (root: string): string =>
  join(root, ".data", "compile-cache");

/** Returns the environment of a node, which is this process's environment with these settings. */
export function buildNodeEnv(settings: NodeJS.ProcessEnv): NodeJS.ProcessEnv {
  // SERVICES is not passed on, because moleculer-runner reads a variable of the same name and expects other values in
  // it.
  const { SERVICES: _, ...inheritedEnv } = process.env;
  return {
    ...inheritedEnv,
    NODE_COMPILE_CACHE: getCompileCacheDir(WORK_DIR),
    ...settings,
  };
}

/** Returns the names of the folders in services/ that contain a Moleculer service. */
export function listServiceNames(root: string): string[] {
  const folders = readdirSync(join(root, "services"), { withFileTypes: true }).filter(
    (entry) => entry.isDirectory(),
  );
  return folders
    .map((entry) => entry.name)
    .filter((name) =>
      readdirSync(join(root, "services", name)).includes(`${name}.service.ts`),
    );
}

/**
 * Checks that all `names` are services.
 * @param source where the user has written the names, such as `SERVICES`
 * @throws StartError if a name is unknown
 */
export function assertKnownServices(
  source: string,
  names: readonly string[],
  knownServices: readonly string[],
): void {
  const unknownServices = names.filter((name) => !knownServices.includes(name));
  if (unknownServices.length > 0)
    throw new StartError(
      `${source} names ${unknownServices.join(", ")}, which does not exist`,
      `use some of ${knownServices.join(", ")}`,
    );
}

/**
 * Returns the list of services for each of `count` nodes. Every node runs all selected services, except that only the
 * first node runs the gateway, because only one process can listen on its port.
 */
export function planNodes(
  count: number,
  requestedServices: readonly string[],
  knownServices: readonly string[],
  omittedServices: readonly string[] = [],
): string[][] {
  assertKnownServices("SERVICES", requestedServices, knownServices);
  const services = (
    requestedServices.length > 0 ? requestedServices : knownServices
  ).filter((name) => !omittedServices.includes(name));
  if (services.length === 0)
    throw new StartError(
      `SERVICES names only ${requestedServices.join(", ")}, which the installation does not have`,
      "name others, or add them to OPTIONAL_SERVICES on every machine",
    );
  return Array.from({ length: count }, (_, index) =>
    index === 0 ? services : services.filter((name) => name !== GATEWAY),
  ).filter((names) => names.length > 0);
}

/**
 * Returns a node's Moleculer id: `node-1`, `node-2` and so on, or `app`, `app.2` and so on for the machine `app`.
 * @param machine the setting NODE_ID, if it is set
 */
export function buildNodeId(machine: string | undefined, index: number): string {
  if (!machine) return `node-${index + 1}`;
  // The separator is a dot, because with a hyphen the second node of the machine `app` would clash with a machine named
  // `app-2`.
  return index === 0 ? machine : `${machine}.${index + 1}`;
}

/**
 * Stops the nodes of an earlier start that are still shutting down or hanging, because they occupy the ports that the
 * new nodes need.
 */
export const stopLeftoverNodes = (logDir: string, stopMs: number): Promise<void> =>
  stopLeftovers(logDir, stopMs, "nodes");

export class Nodes {
  readonly #options: NodesOptions;
  #nodes: ReadonlyMap<string, SupervisedProcess>;
  /** For each report of a failed start since the last save, the watched node that has printed it. */
  #failedIds: string[] = [];
  readonly #setupFailure = Promise.withResolvers<string>();

  constructor(options: NodesOptions) {
    this.#options = options;
    mkdirSync(options.logDir, { recursive: true });
    this.#nodes = new Map(
      options.specs.map((spec) => [spec.id, this.#createProcess(spec)]),
    );
  }

  get pids(): number[] {
    return [...this.#nodes.values()].flatMap(({ pid }) => pid ?? []);
  }

  /**
   * Rejects with the message of the first node that fails with a SetupError. Such an error is a configuration problem,
   * which restarting the node would not fix.
   */
  async waitForSetupFailure(): Promise<never> {
    throw new Error(await this.#setupFailure.promise);
  }

  start(): void {
    for (const node of this.#nodes.values()) {
      node.start();
      node.enableRestarts();
    }
  }

  async stop(): Promise<void> {
    const { logDir, marker = logDir, stopMs } = this.#options;
    await Promise.all(
      [...this.#nodes].map(async ([id, node]) => {
        if (await node.stop(stopMs)) return;
        warn(
          `${id} did not stop within ${stopMs / 1000} s and was killed (nothing is lost; see the end of ${this.getLogPath(id)})`,
        );
      }),
    );
    await stopLeftovers(marker, 0);
  }

  /**
   * Stops all nodes and starts them again.
   * @param plan the services that each node runs after the restart
   */
  async restart(plan: readonly string[][]): Promise<void> {
    await this.stop();
    this.#failedIds = [];
    this.#nodes = new Map(
      this.#options.specs.map((spec, index) => [
        spec.id,
        this.#createProcess({ ...spec, services: plan[index] ?? spec.services }),
      ]),
    );
    this.start();
  }

  getLogPath(id: string): string {
    return join(this.#options.logDir, `${id}.log`);
  }

  #createProcess(spec: NodeSpec): SupervisedProcess {
    const { onChange } = this.#options;
    return new SupervisedProcess({
      name: spec.id,
      launch: () => this.#launch(spec),
      log: this.getLogPath(spec.id),
      onChange,
    });
  }

  #launch(spec: NodeSpec): ChildProcess {
    const { logDir, marker = logDir } = this.#options;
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
    // The IPC channel lets the node notice if this supervisor process is killed, so that the node stops too.
    const child = spawn(
      process.execPath,
      [...NODE_FLAGS, ...PRELOAD_FLAGS, ...(spec.flags ?? []), runner, ...args],
      {
        cwd: WORK_DIR,
        env: { ...MALLOC_ENV, ...spec.env, ...buildFolderMarker(marker) },
        stdio: ["ignore", "pipe", "pipe", "ipc"],
        detached: true,
      },
    );
    this.#captureOutput(spec.id, child);
    return child;
  }

  /** Keeps a node that has failed to start from being restarted, because the same code would fail again. */
  #waitForSave(id: string): void {
    this.#failedIds.push(id);
    const isFirst = this.#failedIds.length === 1;
    void this.#nodes
      .get(id)
      ?.stop(this.#options.stopMs)
      .then(
        () => isFirst && warn(`${id} can't start; it starts again when you save a file`),
      );
  }

  /** Writes all of a node's output to its log file, and also prints it, or only its warnings and errors. */
  #captureOutput(id: string, child: ChildProcess): void {
    for (const stream of [child.stdout, child.stderr]) {
      let partialLine = "";
      stream?.setEncoding("utf8").on("data", (chunk: string) => {
        const lines = (partialLine + chunk).split("\n");
        partialLine = lines.pop() ?? "";
        appendLog(this.getLogPath(id), lines.map((line) => `${line}\n`).join(""));
        for (const line of this.#options.isWatched ? lines : lines.filter(isWarning))
          this.#print(id, line);
      });
    }
  }

  #print(id: string, line: string): void {
    if (this.#options.isWatched && START_FAILURE.test(line)) this.#waitForSave(id);
    // Broker and runner both report a faulty file, and do so on every node, so only the first report is printed.
    if (this.#failedIds.lastIndexOf(id) <= 0) console.log(`[${id}] ${line}`);
    const setupError = line.includes("[Runner]") && line.split("SetupError: ")[1];
    if (setupError) this.#setupFailure.resolve(setupError);
  }
}
