/** Chooses the mongod to run: for new data the one in PATH or a download, and later always one of the same series. */
import { existsSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { which } from "../system/processes.ts";
import { StartError } from "../terminal/say.ts";
import { downloadMongod } from "./mongod-download.ts";
import { readMongodVersion } from "./mongod-program.ts";
import { getDefaultSeries, isLater, seriesOf } from "./versions.ts";

const seriesFile = (dbPath: string): string => join(dbPath, "series");

export const hasMongoData = (dbPath: string): boolean =>
  existsSync(join(dbPath, "WiredTiger"));

/** @returns undefined without data, and for those of releases up to 1.1.0 */
function readSeries(dbPath: string): string | undefined {
  const file = seriesFile(dbPath);
  return existsSync(file) ? seriesOf(readFileSync(file, "utf8")) : undefined;
}

export function recordSeries(dbPath: string, version: string): void {
  const series = seriesOf(version);
  if (series && series !== readSeries(dbPath))
    writeFileSync(seriesFile(dbPath), series, { flush: true });
}

/**
 * MONGODB_VERSION asks for a series, also against that of the data.
 * @param bin folder for downloads
 * @param dbPath the data that it will open
 * @throws StartError
 */
export async function findMongod(bin: string, dbPath?: string): Promise<string> {
  const data = dbPath !== undefined && hasMongoData(dbPath) ? dbPath : undefined;
  const asked = readAskedSeries();
  const series = asked ?? (data && readSeries(data));
  if (series)
    return (
      (await findOfSeries(bin, series)) ??
      downloadMongod(bin, join(bin, `mongod-${series}`), series, asked ? undefined : data)
    );
  const link = join(bin, "mongod");
  const own = existsSync(link) ? link : undefined;
  // There is a download only if PATH had no mongod, so that one has written the data.
  const present = data ? (own ?? which("mongod")) : (which("mongod") ?? own);
  return present ?? downloadMongod(bin, link, getDefaultSeries("MongoDB"));
}

function readAskedSeries(): string | undefined {
  const version = process.env.MONGODB_VERSION;
  if (!version) return undefined;
  const series = seriesOf(version);
  if (series) return series;
  throw new StartError(
    `MONGODB_VERSION is ${version}`,
    "set it to a major and minor version, such as 7.0",
  );
}

/** The one with the latest patch. If there is none, a program that does not run may be the one, so its fault is thrown. */
async function findOfSeries(bin: string, series: string): Promise<string | undefined> {
  let best: { path: string; version: string } | undefined;
  let fault: unknown;
  for (const path of [
    which("mongod"),
    join(bin, `mongod-${series}`),
    join(bin, "mongod"),
  ]) {
    if (!path || !existsSync(path)) continue;
    const version = await readMongodVersion(path).catch((error: unknown) => {
      fault ??= error;
      return "";
    });
    if (seriesOf(version) === series && isLater(version, best?.version ?? ""))
      best = { path, version };
  }
  if (!best && fault) throw fault;
  return best?.path;
}
