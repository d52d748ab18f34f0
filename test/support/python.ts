/** Sets up a Python virtual environment in .data with the packages of examples/python. */
import { execFile } from "node:child_process";
import { join } from "node:path";
import { promisify } from "node:util";
import { ROOT } from "#harness/root";

export const EXAMPLES = join(ROOT, "examples/python");
const VENV = join(ROOT, ".data/python");

async function runOrExplain(file: string, args: string[], remedy: string): Promise<void> {
  await promisify(execFile)(file, args).catch((error: Error & { stdout?: string }) => {
    throw new Error(
      `The example in Python can't run: ${error.message} ${error.stdout ?? ""}; remedy: ${remedy}.`,
    );
  });
}

/**
 * Creates the virtual environment if needed, installs the pinned packages, and returns the interpreter's path.
 * Repeating it is cheap, because pip skips installed versions.
 */
export async function ensurePython(): Promise<string> {
  const python = join(VENV, "bin/python");
  const pip = ["-m", "pip", "--disable-pip-version-check"];
  await runOrExplain(python, [...pip, "--version"], "").catch(() =>
    runOrExplain(
      "python3",
      ["-m", "venv", "--clear", VENV],
      "install Python 3.10 or later with venv (Debian: apt-get install python3 python3-venv)",
    ),
  );
  await runOrExplain(
    python,
    [...pip, "install", "--quiet", "-r", join(EXAMPLES, "requirements.txt")],
    "let pip reach a package index, and use Python 3.10 or later",
  );
  return python;
}
