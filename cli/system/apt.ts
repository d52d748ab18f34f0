/** Installs Debian packages with apt, which requires root. */
import { lastLine, runProgram } from "./processes.ts";

/** Installs a package. Returns the reason if that failed, and otherwise undefined. */
export async function aptInstall(name: string): Promise<string | undefined> {
  const env = { ...process.env, DEBIAN_FRONTEND: "noninteractive" };
  const update = await runProgram("apt-get", ["update", "-q"], { env });
  const result = await runProgram(
    "apt-get",
    ["install", "-y", "-q", "--no-install-recommends", name],
    { env },
  );
  return result.code === 0
    ? undefined
    : lastLine(result.output) || lastLine(update.output);
}
