/**
 * Runs a scenario in a process with its own network and process namespaces. So it changes nothing in this machine's network,
 * reaches nothing outside, and the kernel ends all that it has started when it exits.
 */
import { spawn, spawnSync } from "node:child_process";
import { once } from "node:events";
import { join } from "node:path";
import { ROOT } from "../../world/root.ts";
import type { Result } from "../lib/scenario.ts";

const UNSHARE = ["--net", "--pid", "--mount-proc", "--fork", "--kill-child"];
/** Tries all that the network needs. */
const TRIAL =
  "nsenter --net=/proc/1/ns/net ip link add name near type veth peer name far && nft add table ip trial";

/** @returns why partitions can't be made here; undefined if they can */
export function findObstacle(): string | undefined {
  if (process.platform !== "linux" || process.getuid?.() !== 0)
    return "network namespaces need root on Linux";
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

export async function runIsolated(name: string, dataDir: string): Promise<Result> {
  const program = join(ROOT, "proof/faults/partitions/inside.ts");
  // The shell stays the first process, because it collects the orphans.
  const shell = ["bash", "-c", '"$@"; exit', "bash"];
  const node = [process.execPath, "--disable-warning=ExperimentalWarning", program];
  const child = spawn("unshare", [...UNSHARE, ...shell, ...node, name, dataDir], {
    stdio: ["ignore", "inherit", "inherit", "ipc"],
  });
  let result: Result | undefined;
  child.once("message", (message) => {
    result = message as Result;
  });
  await once(child, "close");
  if (!result) throw new Error(`The process of ${name} has ended without a result.`);
  return result;
}
