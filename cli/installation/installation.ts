/**
 * Recognises a folder that `residents init` has set up for production. Residents runs there under systemd, as a
 * dedicated user.
 */
import { existsSync } from "node:fs";
import { dirname, join } from "node:path";
import { StartError } from "../terminal/say.ts";
import { refuseRoot } from "./refuse-root.ts";

export const SERVICE_UNIT = "etc/systemd/residents.service";

export const isInstallation = (folder: string): boolean =>
  [".env", SERVICE_UNIT].every((name) => existsSync(join(folder, name)));

/**
 * Checks that a command for a production installation is not run as root or from a subfolder. npx also finds the
 * command from a subfolder, where it would work on new, empty data and report success.
 * @throws StartError if the user or the folder is wrong
 */
export function checkUserAndFolder(folder: string): void {
  const projectDir = findProject(folder);
  if (!isInstallation(projectDir)) return;
  refuseRoot();
  if (projectDir !== folder)
    throw new StartError(
      `The settings and data are in ${projectDir}, not in ${folder}`,
      `run this in ${projectDir}`,
    );
}

/** Returns the nearest folder, from `folder` upwards, that contains `.env` or `package.json`. */
function findProject(folder: string): string {
  const parent = dirname(folder);
  const isProject = [".env", "package.json"].some((name) =>
    existsSync(join(folder, name)),
  );
  return isProject || parent === folder ? folder : findProject(parent);
}
