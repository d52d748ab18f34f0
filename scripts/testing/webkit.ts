/** Installs Debian's WebKit, the engine of Safari, for one browser test. If that isn't possible, the test is skipped. */
import { aptInstall } from "../../cli/system/apt.ts";
import { which } from "../../cli/system/processes.ts";
import { say, warn } from "../../cli/terminal/say.ts";

export const WEBKIT_TEST = "test/system/portal/webkit.test.ts";

/** The programs that the test needs, with their packages. WebKit has no headless mode, so it draws on Xvfb. */
const PACKAGES = { WebKitWebDriver: "webkit2gtk-driver", Xvfb: "xvfb" };

export const hasWebKit = (): boolean => Object.keys(PACKAGES).every(which);

export async function ensureWebKit(): Promise<void> {
  const canInstall = which("apt-get") !== undefined && process.getuid?.() === 0;
  for (const [program, name] of Object.entries(PACKAGES)) {
    if (which(program)) continue;
    if (canInstall) say(`WebKit: not installed, apt-get install ${name}`);
    const reason = canInstall ? await aptInstall(name) : "not running as root";
    if (reason !== undefined)
      return warn(`WebKit: ${name} is missing (${reason}): its test is skipped`);
  }
}
