/** An installed mongod, wherever it came from. */
import { describeEnd, runToEnd } from "../system/processes.ts";
import { StartError } from "../terminal/say.ts";

const ANSWER_MS = 60_000;
const INSTRUCTIONS = process.arch === "arm64" ? "ARMv8.2-A" : "AVX";

/** No other build of MongoDB would run either. */
export class ProcessorError extends StartError {}

/** Runs the program once. @throws StartError if it does not work here */
export async function readMongodVersion(mongod: string): Promise<string> {
  const ended = await runToEnd(mongod, ["--version"], { timeout: ANSWER_MS });
  const version = /db version v(\S+)/.exec(ended.output)?.[1];
  if (version) return version;
  if (ended.signal === "SIGILL")
    throw new ProcessorError(
      `${mongod} dies of an illegal instruction (SIGILL), because MongoDB needs a processor with ${INSTRUCTIONS}`,
      "give a virtual machine its host's processor type, or use another machine, or set MONGO_URL to a replica set there",
    );
  throw new StartError(
    `${mongod} does not run here (${describeEnd(ended)})`,
    "install what it lacks, or put another mongod first in PATH, or set MONGO_URL",
  );
}
