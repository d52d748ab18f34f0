import { IS_BUILT, WORK_DIR } from "./folders.ts";
import { isInstallation } from "./installation.ts";

/** What the user types to run a command: a checkout has npm scripts, a build has `residents`. */
export function commandLine(name: string, options?: string): string {
  const npx =
    process.env.npm_lifecycle_event === "npx" || isInstallation(WORK_DIR) ? "npx " : "";
  if (IS_BUILT) return `${npx}residents ${name}${options ? ` ${options}` : ""}`;
  const script = name === "start" ? "npm start" : `npm run ${name}`;
  return options ? `${script} -- ${options}` : script;
}

/** How the user starts or stops the product. systemd would restart a killed service, and knows none that is started by hand. */
export function serviceCommand(verb: "start" | "stop", folder = WORK_DIR): string {
  if (isInstallation(folder)) return `sudo systemctl ${verb} residents`;
  return verb === "start"
    ? commandLine("start")
    : `Ctrl-C in \`${commandLine("start")}\``;
}
