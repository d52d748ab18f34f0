/** Gets a mongod from MongoDB's download site or from conda-forge, and keeps it current. */
import { once } from "node:events";
import { existsSync, globSync, lstatSync } from "node:fs";
import http from "node:http";
import https from "node:https";
import { basename, join } from "node:path";
import type { MongoBinaryOpts } from "mongodb-memory-server-core/lib/util/MongoBinary.js";
import { inTime } from "#backbone/basics";
import { which } from "../system/processes.ts";
import { describeFailure, StartError, say } from "../terminal/say.ts";
import {
  condaInstall,
  DOWNLOAD_MS,
  findDownload,
  installAlone,
  installBeside,
  type Update,
} from "./install.ts";
import { ProcessorError, readMongodVersion } from "./mongod-program.ts";
import { findPatch, getDefaultSeries, seriesOf, TESTED } from "./versions.ts";

const RESPONSE_MS = 7_000;
const INSTALL =
  process.platform === "darwin"
    ? "brew install mongodb/brew/mongodb-community"
    : "install it (or micromamba, which can download it)";

/**
 * With the link, later starts do not depend on the download.
 * @param data the folder that needs this series
 * @throws StartError
 */
export const downloadMongod = (
  bin: string,
  link: string,
  series: string,
  data?: string,
): Promise<string> =>
  installAlone(bin, async () => {
    if (existsSync(link)) return link;
    const reason =
      series === getDefaultSeries("MongoDB")
        ? await trySite(link)
        : "MongoDB's download site is not asked for that series";
    if (reason === undefined) return link;
    if (!which("micromamba"))
      throw new StartError(
        `MongoDB ${series}${data ? `, which wrote ${data},` : ""} was not found, and ${reason}`,
        data
          ? "put its mongod first in PATH, or install micromamba, which can download it; docs/operators/upgrades.md says how to change the series"
          : `${INSTALL}, or set MONGO_URL to a replica set`,
      );
    say(`mongod: getting ${series} from conda-forge (about 150 MB), because ${reason}`);
    await fromCondaForge(link, `mongodb=${series}`);
    return link;
  });

/** An update comes from where the program came from. */
export async function findMongodUpdates(bin: string): Promise<Update[]> {
  const updates: Update[] = [];
  for (const name of globSync("mongod{,-[0-9].[0-9]}", { cwd: bin })) {
    const link = join(bin, name);
    const download = findDownload(link);
    // Somebody else has put it there.
    if (!download || !lstatSync(link).isSymbolicLink()) continue;
    const version = await readMongodVersion(link).catch(() => "");
    const patch = findPatch("MongoDB", version);
    if (!patch) continue;
    updates.push({
      finding: `MongoDB ${version} is behind ${patch}`,
      link,
      install: () =>
        existsSync(join(download, "conda-meta"))
          ? fromCondaForge(link, `mongodb>=${patch},${seriesOf(patch)}.*`)
          : fromSite(link, patch),
    });
  }
  return updates;
}

/** @returns the reason if that failed */
async function trySite(link: string): Promise<string | undefined> {
  const [version] = TESTED.MongoDB;
  say(`mongod: asking MongoDB's download site for ${version}`);
  try {
    await fromSite(link, version);
    return undefined;
  } catch (error) {
    if (error instanceof ProcessorError) throw error;
    return error instanceof StartError ? error.reason : describeFailure(error);
  }
}

/** MONGOMS_DOWNLOAD_MIRROR names another site. @returns the downloader's options @throws Error if the site lacks the archive */
export async function prepareDownload(
  version: string,
  downloadDir: string,
): Promise<MongoBinaryOpts> {
  const { DryMongoBinary } = await import("mongodb-memory-server-core");
  const { MongoBinaryDownloadUrl } = await import(
    "mongodb-memory-server-core/lib/util/MongoBinaryDownloadUrl.js"
  );
  const options = await DryMongoBinary.generateOptions({ version, downloadDir });
  await checkArchive(await new MongoBinaryDownloadUrl(options).getDownloadUrl());
  // Without this variable, the downloader accepts any certificate.
  process.env.npm_config_strict_ssl ??= "true";
  return options;
}

const fromSite = (link: string, version: string): Promise<void> =>
  installBeside(link, async (downloadDir) => {
    const { MongoBinary } = await import("mongodb-memory-server-core");
    const mongod = await inTime(
      DOWNLOAD_MS,
      MongoBinary.getPath(await prepareDownload(version, downloadDir)),
      () => new Error("the download from MongoDB's site is too slow"),
    );
    await readMongodVersion(mongod);
    return mongod;
  });

/** The site answers 403 for a file that it does not have, such as one for Debian on Arm. */
async function checkArchive(url: string): Promise<void> {
  const status = await readStatus(url).catch(() => undefined);
  if (!status) throw new Error("MongoDB's download site does not respond");
  if ([403, 404].includes(status))
    throw new Error(
      `MongoDB's download site has no build for this system and processor (${basename(url)})`,
    );
  if (status >= 400) throw new Error(`MongoDB's download site answers ${status}`);
}

/** Asks through the environment's proxy, as the downloader does. `fetch` can use one only for the whole process. */
async function readStatus(url: string): Promise<number | undefined> {
  const { request, Agent } = url.startsWith("https:") ? https : http;
  const agent = new Agent({ proxyEnv: process.env });
  const signal = AbortSignal.timeout(RESPONSE_MS);
  const head = request(url, { method: "HEAD", agent, signal }).end();
  const [response] = (await once(head, "response")) as [http.IncomingMessage];
  return response.resume().statusCode;
}

const fromCondaForge = (link: string, name: string): Promise<void> =>
  installBeside(link, async (prefix) => {
    const reason = await condaInstall(prefix, name);
    if (reason !== undefined)
      throw new StartError(
        `micromamba could not install ${name} (${reason})`,
        "check that conda-forge is reachable, or install MongoDB 7 or 8, or set MONGO_URL",
      );
    const mongod = join(prefix, "bin", "mongod");
    await readMongodVersion(mongod);
    return mongod;
  });
