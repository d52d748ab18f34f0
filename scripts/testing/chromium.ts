/**
 * Installs Debian's Chromium for the tests of web pages. If this is not possible, these tests are skipped. The headless
 * shell takes a quarter of the time of the whole browser.
 */
import { existsSync } from "node:fs";
import { aptInstall } from "../../cli/system/apt.ts";
import { which } from "../../cli/system/processes.ts";
import { say, seconds, warn } from "../../cli/terminal/say.ts";

/** Path of the program, or undefined. */
export const chromiumPath = (): string | undefined =>
  [
    process.env.CHROMIUM ?? "",
    "/usr/bin/chromium-headless-shell",
    "/usr/bin/chromium",
  ].find((path) => path !== "" && existsSync(path));

const PACKAGE = "chromium-headless-shell";
const SKIPPED = "the pages are not tested in a browser";

export async function ensureChromium(): Promise<void> {
  if (chromiumPath() !== undefined) return;
  if (which("apt-get") === undefined || process.getuid?.() !== 0)
    return warn(
      `Chromium: not installed, and not running as root: ${SKIPPED} (remedy: install it, or set CHROMIUM)`,
    );
  say(`Chromium: not installed, apt-get install ${PACKAGE} (about a minute)`);
  const since = performance.now();
  const reason = await aptInstall(PACKAGE);
  if (reason === undefined) say(`Chromium: installed, ${seconds(since)}`);
  else warn(`Chromium: apt-get could not install it (${reason}): ${SKIPPED}`);
}
