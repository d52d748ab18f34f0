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

/** Three nodes that create all indexes beside another test took 60 s on a busy machine (measured). */
export const READY_MS = 180_000;
const CALM = /"level":"(info|debug)"/;

export interface NodeProcess {
  child: ChildProcess;
  rest: Rest;
  /** Everything printed so far. */
  logs: () => string;
  /** Resolves when the gateway reports ready. Rejects with the logs on timeout, or at once if the process exits. */
  ready: () => Promise<void>;
  /** @returns the exit code, or null after a signal */
  exited: Promise<number | null>;
  /** Sends SIGTERM and waits for the exit. */
  stop: () => Promise<void>;
}

/**
 * Starts a node on the world's vhost and databases. `env` overrides settings, `root` selects another copy of this
 * repository, `flags` are passed to Node.js, and `stderr` is an open file that takes that stream instead of `logs`.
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
  let text = "";
  for (const stream of [child.stdout, child.stderr])
    stream?.on("data", (chunk: Buffer) => {
      text += chunk.toString();
    });
  const exited = new Promise<number | null>((resolve) => child.once("exit", resolve));
  const rest = new Rest(`http://127.0.0.1:${port}`);
  const isUp = async () => canServeAllRequests(await fetchReadiness(rest.url));
  return {
    child,
    rest,
    exited,
    logs: () => text,
    ready: async () => {
      let ended = false;
      void exited.then(() => {
        ended = true;
      });
      const isUpOrEnded = async () => ended || (await isUp());
      await waitFor(isUpOrEnded, {
        deadlineMs: READY_MS,
        message: () => `a ready node\n${text}`,
      });
      if (!ended) return;
      // The cause comes first, because long logs are often truncated.
      const cause = text.split("\n").filter((line) => !CALM.test(line));
      const end = child.signalCode ?? `code ${child.exitCode}`;
      throw new Error(
        `The node ended with ${end} before it was ready: ${cause.join(" ")}\n${text}`,
      );
    },
    stop: async () => {
      child.kill("SIGTERM");
      await exited;
    },
  };
}
