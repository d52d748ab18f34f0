/** Finds a mongod: in PATH, from an earlier download, from MongoDB's download site, or from conda-forge. */
import { existsSync, rmSync, symlinkSync } from "node:fs";
import { join } from "node:path";
import { lastLine, runToEnd, which } from "../system/processes.ts";
import { StartError, say } from "../terminal/say.ts";
import { condaInstall, installAlone } from "./install.ts";
import { seriesOf } from "./rabbitmq-program.ts";

const CONDA_PACKAGE = "mongodb=8.0";
const DOWNLOAD_VERSION = "8.0.21";
const DOWNLOAD_LIMIT_MS = 7_000;

/**
 * @param bin folder for downloads
 * @param version asks for that series, such as 7.0
 * @returns path of a mongod that works here
 */
export async function findMongod(
  bin: string,
  version = process.env.MONGODB_VERSION,
): Promise<string> {
  if (version) return ofSeries(bin, version);
  const onPath = which("mongod");
  if (onPath) return onPath;
  const own = join(bin, "mongod");
  if (existsSync(own)) return own;
  return installAlone(bin, async () =>
    existsSync(own)
      ? own
      : ((await downloaded(bin, own)) ?? (await withoutSite(bin, own))),
  );
}

async function ofSeries(bin: string, version: string): Promise<string> {
  const series = seriesOf(version);
  if (!series)
    throw new StartError(
      `MONGODB_VERSION is ${version}`,
      "set it to a major and minor version, such as 7.0",
    );
  const link = join(bin, `mongod-${series}`);
  for (const mongod of [link, which("mongod"), join(bin, "mongod")]) {
    if (!mongod || !existsSync(mongod)) continue;
    const { output } = await runToEnd(mongod, ["--version"]);
    if (output.includes(`db version v${series}.`)) return mongod;
  }
  if (!which("micromamba"))
    throw new StartError(
      `MongoDB ${series} was not found`,
      "put its mongod first in PATH, or install micromamba, which can download it",
    );
  return installAlone(bin, async () => {
    if (existsSync(link)) return link;
    say(`mongod: getting ${series} from conda-forge (about 150 MB)`);
    return fromCondaForge(`mongodb=${series}`, join(bin, `mongodb-${series}`), link);
  });
}

/** With the link, later starts do not depend on the download site. */
async function downloaded(bin: string, link: string): Promise<string | undefined> {
  say(`mongod: not on PATH, asking MongoDB's download site for ${DOWNLOAD_VERSION}`);
  const { MongoBinary } = await import("mongodb-memory-server-core");
  try {
    // Only the first response has a time limit; the download itself may take longer.
    const signal = AbortSignal.timeout(DOWNLOAD_LIMIT_MS);
    await fetch("https://fastdl.mongodb.org/", { method: "HEAD", signal });
    return linkTo(
      await MongoBinary.getPath({ version: DOWNLOAD_VERSION, downloadDir: bin }),
      link,
    );
  } catch {
    return undefined;
  }
}

async function withoutSite(bin: string, link: string): Promise<string> {
  if (!which("micromamba"))
    throw new StartError(
      "mongod was not found, and MongoDB's download site does not respond",
      `${process.platform === "darwin" ? "brew install mongodb/brew/mongodb-community" : "install MongoDB 7 or 8 (or micromamba, which can download it)"}, or set MONGO_URL to a replica set`,
    );
  say(
    `mongod: using ${CONDA_PACKAGE} from conda-forge (about 150 MB), because the download site does not respond`,
  );
  return fromCondaForge(CONDA_PACKAGE, join(bin, "conda"), link);
}

/** The link is made last, so that the next start never finds an incomplete installation. */
async function fromCondaForge(
  name: string,
  prefix: string,
  link: string,
): Promise<string> {
  const mongod = join(prefix, "bin", "mongod");
  const reason = (await condaInstall(prefix, name)) ?? (await whyBroken(mongod));
  if (reason !== undefined)
    throw new StartError(
      `micromamba could not install ${name} (${reason})`,
      "check that conda-forge is reachable, or install MongoDB 7 or 8, or set MONGO_URL",
    );
  return linkTo(mongod, link);
}

function linkTo(mongod: string, link: string): string {
  rmSync(link, { force: true });
  symlinkSync(mongod, link);
  return link;
}

async function whyBroken(mongod: string): Promise<string | undefined> {
  const { code, output } = await runToEnd(mongod, ["--version"]);
  return code === 0 ? undefined : lastLine(output);
}
