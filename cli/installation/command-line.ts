import { existsSync } from "node:fs";
import { join } from "node:path";
import { IS_BUILT, WORK_DIR } from "./folders.ts";
import { isInstallation } from "./installation.ts";

const SYSTEMD_UNIT_DIR = "/etc/systemd/system";

/**
 * Returns the text that the user must type to run a command, for use in messages. For example, `npm run backup` in a
 * git checkout is `residents backup` or `npx residents backup` in the installed package.
 */
export function commandLine(name: string, options?: string): string {
  const npx =
    process.env.npm_lifecycle_event === "npx" || isInstallation(WORK_DIR) ? "npx " : "";
  if (IS_BUILT) return `${npx}residents ${name}${options ? ` ${options}` : ""}`;
  const script = name === "start" ? "npm start" : `npm run ${name}`;
  return options ? `${script} -- ${options}` : script;
}

/** Returns what the operator must do for other teams once RabbitMQ has started without its data. */
export const describeTeamRepair = (): string =>
  `run \`${commandLine("team")}\` for each other team with the same options as the first time, give the team its new AMQP_URL, and only then run \`outbox republish\` (docs/operators/deployment.md#data-loss)`;

/** Returns the shell command that installs and starts the systemd units that `residents init` has written. */
export const formatEnableCommand = (folder: string): string =>
  `sudo cp -rT "${folder}/etc/systemd" /etc/systemd/system && sudo systemctl enable --now residents residents-backup.timer`;

/**
 * Returns whether `init` has written the systemd units but they are not installed yet. This happens on a new server
 * onto which a backup has just been restored.
 */
const needsUnitsInstalled = (folder: string, unitDir: string): boolean =>
  isInstallation(folder) && !existsSync(join(unitDir, "residents.service"));

/**
 * Returns the instruction for starting or stopping Residents, for use in messages. A server that `init` has set up must
 * use systemctl, because systemd would restart a killed service and can't manage a manually started process.
 */
export function serviceCommand(
  verb: "start" | "stop",
  folder = WORK_DIR,
  unitDir = SYSTEMD_UNIT_DIR,
): string {
  if (verb === "start" && needsUnitsInstalled(folder, unitDir))
    return formatEnableCommand(folder);
  if (isInstallation(folder)) return `sudo systemctl ${verb} residents`;
  return verb === "start"
    ? commandLine("start")
    : `Ctrl-C in \`${commandLine("start")}\``;
}
