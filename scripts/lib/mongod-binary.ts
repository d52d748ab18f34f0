/** Finds a mongod: in PATH, from an earlier download, from MongoDB's download site, or from conda-forge. */
import { existsSync, rmSync, symlinkSync } from "node:fs";
import { join } from "node:path";
import { condaInstall, installAlone } from "./install.ts";
import { lastLine, runToEnd, which } from "./processes.ts";
import { StartError, say } from "./say.ts";

const CONDA_PACKAGE = "mongodb=8.0";
const DOWNLOAD_VERSION = "8.0.21";
const DOWNLOAD_LIMIT_MS = 7_000;

/** @param bin folder for downloads @returns path of a mongod that works here */
export async function findMongod(bin: string): Promise<string> {
  const onPath = which("mongod");
  if (onPath) return onPath;
  const own = join(bin, "mongod");
  if (existsSync(own)) return own;
  return installAlone(bin, async () =>
    existsSync(own) ? own : ((await downloaded(bin)) ?? (await fromCondaForge(bin, own))),
  );
}

async function downloaded(bin: string): Promise<string | undefined> {
  say(`mongod: not on PATH, asking MongoDB's download site for ${DOWNLOAD_VERSION}`);
  const { MongoBinary } = await import("mongodb-memory-server-core");
  try {
    // Only the first response has a time limit; the download itself may take longer.
    const signal = AbortSignal.timeout(DOWNLOAD_LIMIT_MS);
    await fetch("https://fastdl.mongodb.org/", { method: "HEAD", signal });
    return await MongoBinary.getPath({ version: DOWNLOAD_VERSION, downloadDir: bin });
  } catch {
    return undefined;
  }
}

/** `bin/mongod` is linked last, so that the next start never finds an incomplete installation. */
async function fromCondaForge(bin: string, link: string): Promise<string> {
  if (!which("micromamba"))
    throw new StartError(
      "mongod was not found, and MongoDB's download site does not respond",
      `${process.platform === "darwin" ? "brew install mongodb/brew/mongodb-community" : "install MongoDB 7 or 8 (or micromamba, which can download it)"}, or set MONGO_URL to a replica set`,
    );
  say(
    `mongod: using ${CONDA_PACKAGE} from conda-forge (about 150 MB), because the download site does not respond`,
  );
  const prefix = join(bin, "conda");
  const mongod = join(prefix, "bin", "mongod");
  const reason = (await condaInstall(prefix, CONDA_PACKAGE)) ?? (await whyBroken(mongod));
  if (reason !== undefined)
    throw new StartError(
      `micromamba could not install ${CONDA_PACKAGE} (${reason})`,
      "check that conda-forge is reachable, or install MongoDB 7 or 8, or set MONGO_URL",
    );
  rmSync(link, { force: true });
  symlinkSync(mongod, link);
  return link;
}

async function whyBroken(mongod: string): Promise<string | undefined> {
  const { code, output } = await runToEnd(mongod, ["--version"]);
  return code === 0 ? undefined : lastLine(output);
}
