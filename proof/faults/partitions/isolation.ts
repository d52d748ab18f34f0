/**
 * Runs a scenario in a process with its own network and process namespaces. So it changes nothing in this machine's network,
 * reaches nothing outside, and the kernel ends all that it has started when it exits.
 */
import { spawn, spawnSync } from "node:child_process";
import { once } from "node:events";
import { join } from "node:path";
import { aptInstall } from "../../../cli/system/apt.ts";
import { which } from "../../../cli/system/processes.ts";
import { say } from "../../../cli/terminal/say.ts";
import { ROOT } from "../../world/root.ts";
import type { Conditions } from "../lib/run-scenario.ts";
import type { Result } from "../lib/scenario.ts";

const UNSHARE = ["--net", "--pid", "--mount-proc", "--fork", "--kill-child"];
/** Tries all that the network needs. */
const TRIAL =
  "nsenter --net=/proc/1/ns/net ip link add name near type veth peer name far && nft add table ip trial";

/** Debian's packages, by their program. */
const PACKAGES = { ip: "iproute2", nft: "nftables" };

/** Installs the programs that are missing. @returns why partitions can't be made here; undefined if they can */
export async function findObstacle(): Promise<string | undefined> {
  if (process.platform !== "linux" || process.getuid?.() !== 0)
    return "network namespaces need root on Linux";
  for (const [program, name] of Object.entries(PACKAGES)) {
    if (which(program) || !which("apt-get")) continue;
    say(`${program}: not installed, apt-get install ${name}`);
    const reason = await aptInstall(name);
    if (reason !== undefined) return `${name} could not be installed (${reason})`;
  }
  const { status, stderr, error } = spawnSync(
    "unshare",
    [...UNSHARE, "sh", "-c", TRIAL],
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
  conditions: Conditions,
): Promise<Result> =>
  isolate(join(ROOT, "proof/faults/partitions/inside.ts"), [
    name,
    dataDir,
    JSON.stringify(conditions),
  ]);

/** @returns the message that the program sends to its parent */
export async function isolate<T>(program: string, args: readonly string[]): Promise<T> {
  // The shell stays the first process, because it collects the orphans.
  const shell = ["bash", "-c", '"$@"; exit', "bash"];
  const node = [process.execPath, "--disable-warning=ExperimentalWarning", program];
  const child = spawn("unshare", [...UNSHARE, ...shell, ...node, ...args], {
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
