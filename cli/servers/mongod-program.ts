/** Tests an installed mongod program and reads its version. */
import { describeExit, runProgram } from "../system/processes.ts";
import { StartError } from "../terminal/say.ts";

const VERSION_TIMEOUT_MS = 60_000;
const REQUIRED_CPU_FEATURE = process.arch === "arm64" ? "ARMv8.2-A" : "AVX";

/**
 * Thrown if the processor lacks instructions that MongoDB needs. Trying another download is then pointless, because no
 * other build would run either.
 */
export class ProcessorError extends StartError {}

/**
 * Runs `mongod --version` and returns the version.
 * @throws StartError if the program does not run on this machine
 */
export async function readMongodVersion(mongod: string): Promise<string> {
  const result = await runProgram(mongod, ["--version"], { timeout: VERSION_TIMEOUT_MS });
  const version = /db version v(\S+)/.exec(result.output)?.[1];
  if (version) return version;
  if (result.signal === "SIGILL")
    throw new ProcessorError(
      `${mongod} dies of an illegal instruction (SIGILL), because MongoDB needs a processor with ${REQUIRED_CPU_FEATURE}`,
      "give a virtual machine its host's processor type, or use another machine, or set MONGO_URL to a replica set there",
    );
  throw new StartError(
    `${mongod} does not run here (${describeExit(result)})`,
    "install what it lacks, or put another mongod first in PATH, or set MONGO_URL",
  );
}
