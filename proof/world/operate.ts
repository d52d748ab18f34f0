/** Runs operator commands, as `npm run` would, against a world's servers and databases. */
import { spawn } from "node:child_process";
import { ROOT } from "./root.ts";

/** What such a command reads: MONGO_URL, AMQP_URL, DB_PREFIX, DATA_DIR. */
export type Settings = Readonly<Record<string, string>>;

export interface Done {
  code: number | null;
  /** stdout and stderr. */
  output: string;
}

export interface Operation {
  pid: number;
  done: Promise<Done>;
}

/** @param shell a shell command to run first, such as `ulimit -f 8` */
export function begin(
  settings: Settings,
  script: "backup" | "restore",
  args: readonly string[],
  shell = "true",
): Operation {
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
  const done = new Promise<Done>((resolve) =>
    child.once("close", (code) => resolve({ code, output })),
  );
  return { pid: child.pid ?? 0, done };
}

/** @returns the command's output @throws Error with that output if it fails */
export async function operate(
  settings: Settings,
  script: "backup" | "restore",
  ...args: string[]
): Promise<string> {
  const { code, output } = await begin(settings, script, args).done;
  if (code !== 0) throw new Error(`${script} ended with ${code}: ${output}`);
  return output;
}
