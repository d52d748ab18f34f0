/** Installs Debian packages, if we are root. */
import { lastLine, runToEnd } from "./processes.ts";

/** @returns the reason if it could not be installed */
export async function aptInstall(name: string): Promise<string | undefined> {
  const env = { ...process.env, DEBIAN_FRONTEND: "noninteractive" };
  const update = await runToEnd("apt-get", ["update", "-q"], { env });
  const result = await runToEnd(
    "apt-get",
    ["install", "-y", "-q", "--no-install-recommends", name],
    { env },
  );
  return result.code === 0
    ? undefined
    : lastLine(result.output) || lastLine(update.output);
}
