/**
 * Provides Debian's Prometheus for the tests of metrics and alert rules. The package is unpacked instead of installed,
 * so that no daemon starts.
 */
import { existsSync, mkdirSync, readdirSync } from "node:fs";
import { join } from "node:path";
import { lastLine, runToEnd, which } from "../../cli/system/processes.ts";
import { say, seconds, warn } from "../../cli/terminal/say.ts";

const folderIn = (binDir: string): string => join(binDir, "prometheus");

/** `prometheus` or `promtool`, or undefined. */
export function prometheusBinary(
  binDir: string,
  name: "prometheus" | "promtool",
): string | undefined {
  const unpacked = join(folderIn(binDir), "usr/bin", name);
  return which(name) ?? (existsSync(unpacked) ? unpacked : undefined);
}

export async function ensurePrometheus(binDir: string): Promise<void> {
  if (prometheusBinary(binDir, "promtool") !== undefined) return;
  const folder = folderIn(binDir);
  const reason =
    which("apt-get") === undefined ? "not a Debian machine" : await unpackInto(folder);
  if (reason !== undefined)
    warn(
      `Prometheus: not available (${reason}): its tests are skipped (remedy: install it)`,
    );
}

/** @returns the reason for a failure */
async function unpackInto(folder: string): Promise<string | undefined> {
  say("Prometheus: fetching Debian's package (19 MB)");
  const since = performance.now();
  mkdirSync(folder, { recursive: true });
  const download = () =>
    runToEnd("apt-get", ["download", "-q", "prometheus"], { cwd: folder });
  let result = await download();
  // New machines have no package lists yet.
  if (result.code !== 0 && process.getuid?.() === 0) {
    await runToEnd("apt-get", ["update", "-q"]);
    result = await download();
  }
  const file = readdirSync(folder).find((name) => name.endsWith(".deb"));
  if (result.code !== 0 || file === undefined) return lastLine(result.output);
  const unpacked = await runToEnd("dpkg-deb", ["-x", join(folder, file), folder]);
  if (unpacked.code !== 0) return lastLine(unpacked.output);
  say(`Prometheus: unpacked, ${seconds(since)}`);
  return undefined;
}
