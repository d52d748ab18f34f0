/** Runs a cluster node as a separate process, as a container would. */
import { type ChildProcess, spawn } from "node:child_process";
import { getCompileCacheDir } from "../../cli/supervisor/nodes.ts";
import { canServeAllRequests, fetchReadiness } from "../../cli/supervisor/readiness.ts";
import { claimRandomPort } from "../../cli/system/ports.ts";
import type { World } from "./cluster.ts";
import { IMAGE_ENV, IMAGE_FLAGS } from "./deployed.ts";
import { ADMIN, allServices, Rest } from "./product.ts";
import { ROOT } from "./root.ts";
import { testServers } from "./servers.ts";
import { waitFor } from "./waits.ts";

/**
 * How long a node may take to become ready. On a busy machine, three nodes have taken 60 s to create all their indexes
 * while another test was running.
 */
export const NODE_READY_TIMEOUT_MS = 180_000;
const ROUTINE_LOG_PATTERN = /"level":"(info|debug)"/;

export interface NodeProcess {
  child: ChildProcess;
  rest: Rest;
  /** Returns everything that the process has printed so far. */
  logs: () => string;
  /** Resolves when the gateway reports ready. Rejects with the logs on timeout, or at once if the process exits. */
  ready: () => Promise<void>;
  /** Resolves with the exit code when the process exits, or with null if a signal has ended it. */
  exited: Promise<number | null>;
  /** Sends SIGTERM and waits for the exit. */
  stop: () => Promise<void>;
}

/**
 * Starts a node as a child process, on the world's vhost and databases.
 * @param env settings that override the defaults
 * @param options `root` selects another copy of this repository, and `flags` are passed to Node.js. `stderr` is the
 * descriptor of a file that receives the standard error, which is then missing from `logs()`.
 */
export async function startNode(
  world: World,
  env: Record<string, string> = {},
  {
    root = ROOT,
    flags = IMAGE_FLAGS,
    stderr,
  }: { root?: string; flags?: readonly string[]; stderr?: number } = {},
): Promise<NodeProcess> {
  const port = await claimRandomPort();
  const settings = {
    NODE_ENV: "production",
    SERVICES: allServices.join(","),
    NODE_ID: `${world.env.DB_PREFIX}-process`,
    DB_PREFIX: world.env.DB_PREFIX,
    MONGO_URL: testServers().mongoUrl,
    AMQP_URL: world.env.AMQP_URL,
    TRANSPORTER_URL: world.env.AMQP_URL,
    ADMIN_PASSWORD: ADMIN.password,
    RATE_LIMIT_PER_MINUTE: "0",
    PORT: String(port),
    METRICS_PORT: String(await claimRandomPort()),
    ...env,
  };
  const child = spawn(process.execPath, [...flags, "deploy/node.mjs"], {
    cwd: root,
    env: {
      PATH: process.env.PATH,
      ...IMAGE_ENV,
      NODE_COMPILE_CACHE: getCompileCacheDir(root),
      ...settings,
    } as NodeJS.ProcessEnv,
    stdio: ["ignore", "pipe", stderr ?? "pipe"],
  });
  let output = "";
  for (const stream of [child.stdout, child.stderr])
    stream?.on("data", (chunk: Buffer) => {
      output += chunk.toString();
    });
  const exited = new Promise<number | null>((resolve) => child.once("exit", resolve));
  const rest = new Rest(`http://127.0.0.1:${port}`);
  const isUp = async () => canServeAllRequests(await fetchReadiness(rest.url));
  return {
    child,
    rest,
    exited,
    logs: () => output,
    ready: async () => {
      let hasExited = false;
      void exited.then(() => {
        hasExited = true;
      });
      const isUpOrExited = async () => hasExited || (await isUp());
      await waitFor(isUpOrExited, {
        deadlineMs: NODE_READY_TIMEOUT_MS,
        message: () => `a ready node\n${output}`,
      });
      if (!hasExited) return;
      // Warnings and errors are put before the full log, because long error messages are often truncated.
      const problemLines = output
        .split("\n")
        .filter((line) => !ROUTINE_LOG_PATTERN.test(line));
      const exitReason = child.signalCode ?? `code ${child.exitCode}`;
      throw new Error(
        `The node ended with ${exitReason} before it was ready: ${problemLines.join(" ")}\n${output}`,
      );
    },
    stop: async () => {
      child.kill("SIGTERM");
      await exited;
    },
  };
}
