/**
 * Installs Debian's Chromium for the browser tests. If that isn't possible, these tests are skipped. Only Chromium's
 * headless shell is installed, because it takes a quarter of the time that the full browser takes.
 */
import { existsSync } from "node:fs";
import { aptInstall } from "../../cli/system/apt.ts";
import { which } from "../../cli/system/processes.ts";
import { formatElapsed, say, warn } from "../../cli/terminal/say.ts";

/** Returns the path of Chromium's executable, or undefined if Chromium is not installed. */
export const chromiumPath = (): string | undefined =>
  [
    process.env.CHROMIUM ?? "",
    "/usr/bin/chromium-headless-shell",
    "/usr/bin/chromium",
  ].find((path) => path !== "" && existsSync(path));

const PACKAGE = "chromium-headless-shell";
const SKIPPED_NOTICE = "the pages are not tested in a browser";

export async function ensureChromium(): Promise<void> {
  if (chromiumPath() !== undefined) return;
  if (which("apt-get") === undefined || process.getuid?.() !== 0)
    return warn(
      `Chromium: not installed, and not running as root: ${SKIPPED_NOTICE} (remedy: install it, or set CHROMIUM)`,
    );
  say(`Chromium: not installed, apt-get install ${PACKAGE} (about a minute)`);
  const startedAt = performance.now();
  const reason = await aptInstall(PACKAGE);
  if (reason === undefined) say(`Chromium: installed, ${formatElapsed(startedAt)}`);
  else warn(`Chromium: apt-get could not install it (${reason}): ${SKIPPED_NOTICE}`);
}
