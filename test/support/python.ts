/** A Python with the packages of examples/python, in a virtual environment below .data. */
import { execFile } from "node:child_process";
import { join } from "node:path";
import { promisify } from "node:util";
import { ROOT } from "../../proof/world/root.ts";

export const EXAMPLES = join(ROOT, "examples/python");
const VENV = join(ROOT, ".data/python");

async function step(file: string, args: string[], remedy: string): Promise<void> {
  await promisify(execFile)(file, args).catch((error: Error & { stdout?: string }) => {
    throw new Error(
      `The example in Python can't run: ${error.message} ${error.stdout ?? ""}; remedy: ${remedy}.`,
    );
  });
}

/** pip does nothing if the pinned versions are there. @returns the path of the interpreter */
export async function ensurePython(): Promise<string> {
  const python = join(VENV, "bin/python");
  const pip = ["-m", "pip", "--disable-pip-version-check"];
  await step(python, [...pip, "--version"], "").catch(() =>
    step(
      "python3",
      ["-m", "venv", "--clear", VENV],
      "install Python 3.10 or later with venv (Debian: apt-get install python3 python3-venv)",
    ),
  );
  await step(
    python,
    [...pip, "install", "--quiet", "-r", join(EXAMPLES, "requirements.txt")],
    "let pip reach a package index, and use Python 3.10 or later",
  );
  return python;
}
