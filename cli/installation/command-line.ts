import { existsSync } from "node:fs";
import { join } from "node:path";
import { IS_BUILT, WORK_DIR } from "./folders.ts";
import { isInstallation } from "./installation.ts";

const UNITS = "/etc/systemd/system";

/** What the user types to run a command: a checkout has npm scripts, a build has `residents`. */
export function commandLine(name: string, options?: string): string {
  const npx =
    process.env.npm_lifecycle_event === "npx" || isInstallation(WORK_DIR) ? "npx " : "";
  if (IS_BUILT) return `${npx}residents ${name}${options ? ` ${options}` : ""}`;
  const script = name === "start" ? "npm start" : `npm run ${name}`;
  return options ? `${script} -- ${options}` : script;
}

/** What puts the units of `init` to work. */
export const enableCommand = (folder: string): string =>
  `sudo cp -rT "${folder}/etc/systemd" /etc/systemd/system && sudo systemctl enable --now residents residents-backup.timer`;

/** As on a new server, onto which a backup has been restored. */
const lacksUnits = (folder: string, system: string): boolean =>
  isInstallation(folder) && !existsSync(join(system, "residents.service"));

/** How the user starts or stops the product. systemd would restart a killed service, and knows none that is started by hand. */
export function serviceCommand(
  verb: "start" | "stop",
  folder = WORK_DIR,
  system = UNITS,
): string {
  if (verb === "start" && lacksUnits(folder, system)) return enableCommand(folder);
  if (isInstallation(folder)) return `sudo systemctl ${verb} residents`;
  return verb === "start"
    ? commandLine("start")
    : `Ctrl-C in \`${commandLine("start")}\``;
}
