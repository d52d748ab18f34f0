/** The folder that `init` has set up, whose service runs under systemd as a user of its own. */
import { existsSync } from "node:fs";
import { dirname, join } from "node:path";
import { StartError } from "../terminal/say.ts";
import { refuseRoot } from "./refuse-root.ts";

export const SERVICE_UNIT = "etc/systemd/residents.service";

export const isInstallation = (folder: string): boolean =>
  [".env", SERVICE_UNIT].every((name) => existsSync(join(folder, name)));

/**
 * npx also finds the command from a subfolder, where it would work on new, empty data and report success.
 * @throws StartError
 */
export function checkUserAndFolder(folder: string): void {
  const home = findProject(folder);
  if (!isInstallation(home)) return;
  refuseRoot();
  if (home !== folder)
    throw new StartError(
      `The settings and data are in ${home}, not in ${folder}`,
      `run this in ${home}`,
    );
}

/** The nearest folder with settings or packages of its own. */
function findProject(folder: string): string {
  const parent = dirname(folder);
  const isProject = [".env", "package.json"].some((name) =>
    existsSync(join(folder, name)),
  );
  return isProject || parent === folder ? folder : findProject(parent);
}
