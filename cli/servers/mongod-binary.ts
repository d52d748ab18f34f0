/**
 * Chooses the mongod program to run. New data use the mongod in PATH, or else a download. Existing data use a mongod of
 * the release series (such as 8.0) that wrote them.
 */
import { existsSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { which } from "../system/processes.ts";
import { StartError } from "../terminal/say.ts";
import { downloadMongod } from "./mongod-download.ts";
import { readMongodVersion } from "./mongod-program.ts";
import { getDefaultSeries, isLater, toSeries } from "./versions.ts";

const getSeriesPath = (dbPath: string): string => join(dbPath, "series");

export const hasMongoData = (dbPath: string): boolean =>
  existsSync(join(dbPath, "WiredTiger"));

/**
 * Returns the MongoDB release series (such as 8.0) that is recorded in the data folder. Returns undefined if none is
 * recorded.
 */
function readSeries(dbPath: string): string | undefined {
  const file = getSeriesPath(dbPath);
  return existsSync(file) ? toSeries(readFileSync(file, "utf8")) : undefined;
}

export function recordSeries(dbPath: string, version: string): void {
  const series = toSeries(version);
  if (series && series !== readSeries(dbPath))
    writeFileSync(getSeriesPath(dbPath), series, { flush: true });
}

/**
 * Returns the path of the mongod to run, and downloads it if necessary. The setting MONGODB_VERSION selects a release
 * series, even if the data were written by another series.
 * @param binDir the folder for downloads
 * @param dbPath the data folder that mongod will open
 * @throws StartError if no suitable mongod can be found or downloaded
 */
export async function findMongod(
  binDir: string,
  dbPath?: string,
  requestedSeries = readRequestedSeries(),
): Promise<string> {
  const existingDataDir =
    dbPath !== undefined && hasMongoData(dbPath) ? dbPath : undefined;
  const series = requestedSeries ?? (existingDataDir && readSeries(existingDataDir));
  if (series)
    return (
      (await findMongodInSeries(binDir, series)) ??
      downloadMongod(
        binDir,
        join(binDir, `mongod-${series}`),
        series,
        requestedSeries ? undefined : existingDataDir,
      )
    );
  const link = join(binDir, "mongod");
  const downloadedPath = existsSync(link) ? link : undefined;
  // For existing data, a mongod that Residents has downloaded is preferred over the mongod in PATH. Residents downloads
  // mongod only if PATH has none, so the downloaded program must have written these data.
  const installedPath = existingDataDir
    ? (downloadedPath ?? which("mongod"))
    : (which("mongod") ?? downloadedPath);
  return installedPath ?? downloadMongod(binDir, link, getDefaultSeries("MongoDB"));
}

function readRequestedSeries(): string | undefined {
  const version = process.env.MONGODB_VERSION;
  if (!version) return undefined;
  const series = toSeries(version);
  if (series) return series;
  throw new StartError(
    `MONGODB_VERSION is ${version}`,
    "set it to a major and minor version, such as 7.0",
  );
}

/**
 * Returns the installed mongod with the latest patch version in a release series (such as 8.0). If none matches and a
 * candidate failed to run, that error is thrown, because the broken program may be the right one.
 */
async function findMongodInSeries(
  binDir: string,
  series: string,
): Promise<string | undefined> {
  let newestMongod: { path: string; version: string } | undefined;
  let firstError: unknown;
  for (const path of [
    which("mongod"),
    join(binDir, `mongod-${series}`),
    join(binDir, "mongod"),
  ]) {
    if (!path || !existsSync(path)) continue;
    const version = await readMongodVersion(path).catch((error: unknown) => {
      firstError ??= error;
      return "";
    });
    if (toSeries(version) === series && isLater(version, newestMongod?.version ?? ""))
      newestMongod = { path, version };
  }
  if (!newestMongod && firstError) throw firstError;
  return newestMongod?.path;
}
