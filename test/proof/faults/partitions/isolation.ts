/**
 * Runs a scenario in a process with its own network and PID namespaces. The scenario therefore can't change this
 * machine's network or reach anything outside, and the kernel kills all its child processes when it exits.
 */
import { spawn, spawnSync } from "node:child_process";
import { once } from "node:events";
import { join } from "node:path";
import { ROOT } from "#harness/root";
import { aptInstall } from "../../../../cli/system/apt.ts";
import { which } from "../../../../cli/system/processes.ts";
import { say } from "../../../../cli/terminal/say.ts";
import type { RunConditions } from "../lib/run-scenario.ts";
import type { Result } from "../lib/scenario.ts";

const UNSHARE_FLAGS = ["--net", "--pid", "--mount-proc", "--fork", "--kill-child"];
/**
 * A shell command that succeeds only if the features that the simulated network needs work: nsenter, veth pairs and
 * nftables.
 */
const CAPABILITY_CHECK =
  "nsenter --net=/proc/1/ns/net ip link add name near type veth peer name far && nft add table ip trial";

/** The Debian package that provides each required program. */
const PACKAGES = { ip: "iproute2", nft: "nftables" };

/**
 * Checks whether this machine can simulate network partitions, after installing missing programs with apt.
 * @returns the reason why it can't, or undefined if it can
 */
export async function findObstacle(): Promise<string | undefined> {
  if (process.platform !== "linux" || process.getuid?.() !== 0)
    return "network namespaces need root on Linux";
  for (const [program, packageName] of Object.entries(PACKAGES)) {
    if (which(program) || !which("apt-get")) continue;
    say(`${program}: not installed, apt-get install ${packageName}`);
    const reason = await aptInstall(packageName);
    if (reason !== undefined) return `${packageName} could not be installed (${reason})`;
  }
  const { status, stderr, error } = spawnSync(
    "unshare",
    [...UNSHARE_FLAGS, "sh", "-c", CAPABILITY_CHECK],
    {
      encoding: "utf8",
    },
  );
  if (status === 0) return undefined;
  return `it needs namespaces, util-linux, iproute2 and nftables (${error?.message ?? stderr.trim()})`;
}

export const runIsolated = (
  name: string,
  dataDir: string,
  conditions: RunConditions,
): Promise<Result> =>
  isolate(join(ROOT, "test/proof/faults/partitions/inside.ts"), [
    name,
    dataDir,
    JSON.stringify(conditions),
  ]);

/**
 * Runs a Node program in new network and PID namespaces, and returns the IPC message that the program sends as its
 * result.
 */
export async function isolate<T>(program: string, args: readonly string[]): Promise<T> {
  // `; exit` keeps bash running as PID 1 of the namespace, where it reaps orphaned processes.
  const shell = ["bash", "-c", '"$@"; exit', "bash"];
  const node = [process.execPath, "--disable-warning=ExperimentalWarning", program];
  const child = spawn("unshare", [...UNSHARE_FLAGS, ...shell, ...node, ...args], {
    stdio: ["ignore", "inherit", "inherit", "ipc"],
  });
  let result: T | undefined;
  child.once("message", (message) => {
    result = message as T;
  });
  await once(child, "close");
  if (!result) throw new Error(`The process of ${args[0]} has ended without a result.`);
  return result;
}
