/**
 * Provides Debian's Prometheus for the tests of metrics and alert rules. The package is unpacked instead of installed,
 * so that no daemon starts.
 */
import { existsSync, mkdirSync, readdirSync } from "node:fs";
import { join } from "node:path";
import { lastLine, runProgram, which } from "../../cli/system/processes.ts";
import { formatElapsed, say, warn } from "../../cli/terminal/say.ts";

const getInstallFolder = (binDir: string): string => join(binDir, "prometheus");

/**
 * Returns the path of `prometheus` or `promtool`, either on the PATH or in the unpacked package. Returns undefined if
 * the program is in neither place.
 */
export function prometheusBinary(
  binDir: string,
  name: "prometheus" | "promtool",
): string | undefined {
  const unpackedPath = join(getInstallFolder(binDir), "usr/bin", name);
  return which(name) ?? (existsSync(unpackedPath) ? unpackedPath : undefined);
}

export async function ensurePrometheus(binDir: string): Promise<void> {
  if (prometheusBinary(binDir, "promtool") !== undefined) return;
  const folder = getInstallFolder(binDir);
  const reason =
    which("apt-get") === undefined ? "not a Debian machine" : await unpackInto(folder);
  if (reason !== undefined)
    warn(
      `Prometheus: not available (${reason}): its tests are skipped (remedy: install it)`,
    );
}

/**
 * Downloads Debian's Prometheus package, and unpacks it into `folder`.
 * @returns the reason if that has failed, and otherwise undefined
 */
async function unpackInto(folder: string): Promise<string | undefined> {
  say("Prometheus: fetching Debian's package (19 MB)");
  const startedAt = performance.now();
  mkdirSync(folder, { recursive: true });
  const download = () =>
    runProgram("apt-get", ["download", "-q", "prometheus"], { cwd: folder });
  let result = await download();
  // The download may have failed because a new machine has no package lists yet. So the lists are updated, which needs
  // root, and the download is retried.
  if (result.code !== 0 && process.getuid?.() === 0) {
    await runProgram("apt-get", ["update", "-q"]);
    result = await download();
  }
  const file = readdirSync(folder).find((name) => name.endsWith(".deb"));
  if (result.code !== 0 || file === undefined) return lastLine(result.output);
  const unpackResult = await runProgram("dpkg-deb", ["-x", join(folder, file), folder]);
  if (unpackResult.code !== 0) return lastLine(unpackResult.output);
  say(`Prometheus: unpacked, ${formatElapsed(startedAt)}`);
  return undefined;
}
