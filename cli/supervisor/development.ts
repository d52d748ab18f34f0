/** The options that `npm run dev` and `npm run service` offer to a developer. */
import { spawn } from "node:child_process";
import { globSync } from "node:fs";
import { basename, join } from "node:path";
import { fileURLToPath } from "node:url";
import { parseArgs } from "node:util";
import type { Env } from "#shared/settings/env";
import { commandLine } from "../installation/command-line.ts";
import { ROOT } from "../installation/folders.ts";
import { claimPorts } from "../system/ports.ts";
import { StartError, say, warn } from "../terminal/say.ts";
import type { WaitOptions } from "./readiness.ts";

const INSPECTOR_PORT = 9229;

export interface DevOptions {
  /** Whether the nodes restart when a file is saved, and print their whole output. */
  watch: boolean;
  repl: boolean;
  /** The first node's port for a debugger, or undefined without `--inspect`. */
  inspectorPort: number | undefined;
  /** The services that the start leaves out. */
  without: string[];
  positionals: string[];
}

/** @throws StartError for an unknown option */
export function parseDevOptions(args: string[]): DevOptions {
  // Strict parsing has no options whose value is optional, such as `--inspect`.
  const { values, positionals } = parseArgs({
    args,
    strict: false,
    options: { without: { type: "string", multiple: true } },
  });
  const { watch, repl, inspect, without = [], ...unknownOptions } = values;
  const [unknownOption] = Object.keys(unknownOptions);
  if (unknownOption)
    throw new StartError(
      `There is no option --${unknownOption}`,
      "use --repl, --inspect or --without",
    );
  return {
    watch: Boolean(watch),
    repl: Boolean(repl),
    inspectorPort: inspect ? Number(String(inspect)) || INSPECTOR_PORT : undefined,
    without: [without].flat().flatMap((names) => String(names).split(",")),
    positionals,
  };
}

/** Returns the settings of a node whose output a developer reads. */
export const buildDevSettings = ({ NODE_ENV }: Env): NodeJS.ProcessEnv =>
  NODE_ENV === "production" ? {} : { LOG_ERROR_MESSAGES: "true" };

/** Returns the Node.js flags that let a debugger attach, for each of `count` nodes. */
export async function buildInspectorFlags(
  { inspectorPort }: DevOptions,
  count: number,
): Promise<string[][]> {
  if (inspectorPort === undefined) return [];
  const ports = await claimPorts(count, inspectorPort);
  say(`debugger: attach to ${ports.map((port) => `127.0.0.1:${port}`).join(", ")}`);
  return ports.map((port) => [`--inspect=127.0.0.1:${port}`]);
}

/**
 * Opens the REPL in this terminal, and resolves when it has ended. It has a process of its own, so that it outlasts the
 * restarts of the nodes.
 * @param script the command that opens the REPL
 * @param signal ends the REPL
 */
export function runRepl(script: URL, signal: AbortSignal): Promise<void> {
  const child = spawn(process.execPath, [...process.execArgv, fileURLToPath(script)], {
    env: { ...process.env, LOG_LEVEL: "error" },
    stdio: "inherit",
    signal,
  });
  return new Promise((resolve) =>
    child.on("error", () => {}).on("close", () => resolve()),
  );
}

/** Warns about service files in `services/` that no node loads, because they are not named after their folder. */
export function warnOfUnloadedServices(root = ROOT): void {
  const pattern = "{.,*}/*.service.{ts,js,mjs,cjs}";
  for (const file of globSync(pattern, { cwd: join(root, "services") })) {
    const [name] = basename(file).split(".");
    const expectedPath = `${name}/${name}.service.ts`;
    if (file !== expectedPath)
      warn(`services/${file} is not loaded; remedy: move it to services/${expectedPath}`);
  }
}

export const buildWaitOptions = ({
  watch,
  inspectorPort,
  without,
}: DevOptions): WaitOptions => ({
  // A breakpoint, or a mistake that the next save corrects, may hold up the start for any time.
  timeoutMs: watch || inspectorPort ? Number.POSITIVE_INFINITY : undefined,
  missingRemedy:
    without.length > 0 ? `run ${commandLine("service", without.join(" "))}` : undefined,
});
