/** Runs the operators' commands `backup` and `restore` in a child process, on the servers and databases of a test. */
import { spawn } from "node:child_process";
import { ROOT } from "./root.ts";

/** The environment variables that the commands read: MONGO_URL, AMQP_URL, DB_PREFIX and DATA_DIR. */
export type CommandSettings = Readonly<Record<string, string>>;

export interface CommandResult {
  code: number | null;
  /** Everything that the command has written to stdout and stderr. */
  output: string;
}

export interface RunningCommand {
  pid: number;
  done: Promise<CommandResult>;
}

/**
 * Starts the command without waiting for its end.
 * @param shell a shell command to run first, such as `ulimit -f 8`
 */
export function spawnCommand(
  settings: CommandSettings,
  script: "backup" | "restore",
  args: readonly string[],
  shell = "true",
): RunningCommand {
  const { PATH = "", HOME = "" } = process.env;
  const command = [process.execPath, "--disable-warning=ExperimentalWarning"];
  const child = spawn(
    "sh",
    ["-c", `${shell}; exec "$@"`, "sh", ...command, `scripts/${script}.ts`, ...args],
    { cwd: ROOT, env: { PATH, HOME, ...settings }, stdio: ["ignore", "pipe", "pipe"] },
  );
  let output = "";
  for (const stream of [child.stdout, child.stderr])
    stream.setEncoding("utf8").on("data", (text: string) => {
      output += text;
    });
  const done = new Promise<CommandResult>((resolve) =>
    child.once("close", (code) => resolve({ code, output })),
  );
  return { pid: child.pid ?? 0, done };
}

/**
 * Runs the command to its end, and returns its output.
 * @throws Error with that output if the command fails
 */
export async function runOperatorCommand(
  settings: CommandSettings,
  script: "backup" | "restore",
  ...args: string[]
): Promise<string> {
  const { code, output } = await spawnCommand(settings, script, args).done;
  if (code !== 0) throw new Error(`${script} ended with ${code}: ${output}`);
  return output;
}
