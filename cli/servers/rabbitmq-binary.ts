/** Chooses the RabbitMQ to run: the one in PATH, then version 4 from conda-forge, then Debian's. */
import { realpathSync } from "node:fs";
import { basename, dirname, join } from "node:path";
import { which } from "../system/processes.ts";
import { StartError } from "../terminal/say.ts";
import { condaRabbit } from "./rabbitmq-conda.ts";
import { debianRabbit, systemRabbit, unpackedRabbit } from "./rabbitmq-debian.ts";
import { OR_ELSEWHERE, type Rabbit, rabbitAt } from "./rabbitmq-program.ts";
import { getDefaultSeries, seriesOf } from "./versions.ts";

const SERIES = getDefaultSeries("RabbitMQ");

/** Data of a RabbitMQ that has run before. */
export interface RabbitData {
  folder: string;
  /** The series that wrote them. undefined: it was not recorded. */
  series: string | undefined;
}

/** Each returns undefined if this machine can't get RabbitMQ in that way. */
export interface RabbitSources {
  /** In PATH, unless that is the system's package. */
  path: () => Rabbit | undefined;
  system: () => Rabbit | undefined;
  unpacked: () => Rabbit | undefined;
  conda: (series: string) => Promise<Rabbit | undefined>;
  debian: () => Promise<Rabbit | undefined>;
}

/** @param binDir folder for downloads @throws StartError */
export const findRabbit = (binDir: string, data?: RabbitData): Promise<Rabbit> =>
  chooseRabbit(
    {
      path: onPath,
      system: systemRabbit,
      unpacked: () => unpackedRabbit(binDir),
      conda: (series) => condaRabbit(binDir, series),
      debian: () => debianRabbit(binDir),
    },
    { data, version: process.env.RABBITMQ_VERSION, platform: process.platform },
  );

export interface RabbitNeeds {
  data?: RabbitData | undefined;
  /** RABBITMQ_VERSION. Existing data take precedence. */
  version?: string | undefined;
  platform: NodeJS.Platform;
}

/** @throws StartError */
export async function chooseRabbit(
  sources: RabbitSources,
  { data, version, platform }: RabbitNeeds,
): Promise<Rabbit> {
  const series = data ? data.series : askedSeries(version);
  const rabbit = series
    ? await ofSeries(sources, series)
    : await (data ? ofUnrecordedData(sources) : preferred(sources));
  if (rabbit) return rabbit;
  if (data && series)
    throw new StartError(
      `RabbitMQ ${series}, which wrote ${data.folder}, was not found`,
      "put it first in PATH, or move that folder away and send its events again (docs/operators/upgrades.md)",
    );
  const install =
    platform === "darwin"
      ? "brew install rabbitmq"
      : "install rabbitmq-server (or micromamba, which can download it)";
  throw new StartError(
    `RabbitMQ ${series ? `${series} ` : ""}was not found`,
    `${install}, ${OR_ELSEWHERE}`,
  );
}

function askedSeries(version: string | undefined): string | undefined {
  if (!version) return undefined;
  const series = seriesOf(version);
  if (series) return series;
  throw new StartError(
    `RABBITMQ_VERSION is ${version}`,
    `set it to a major and minor version, such as 3.10 or ${SERIES}`,
  );
}

const isOld = (series: string | undefined): boolean => series?.startsWith("3.") ?? false;

async function preferred(sources: RabbitSources): Promise<Rabbit | undefined> {
  const system = sources.system();
  return (
    sources.path() ??
    (isOld(system?.series) ? undefined : system) ??
    (await sources.conda(SERIES)) ??
    (await sources.debian())
  );
}

async function ofSeries(
  sources: RabbitSources,
  series: string,
): Promise<Rabbit | undefined> {
  const fits = (rabbit: Rabbit | undefined): boolean => rabbit?.series === series;
  const path = sources.path();
  const present = [path, sources.system(), sources.unpacked()].find(fits);
  if (present) return present;
  const fetched = await (isOld(series) ? sources.debian() : sources.conda(series));
  if (fits(fetched)) return fetched;
  // One that doesn't tell its version may be the right one.
  return path?.series === undefined ? path : undefined;
}

/** The releases that recorded no version chose in this order. */
const ofUnrecordedData = async (sources: RabbitSources): Promise<Rabbit | undefined> =>
  sources.system() ?? sources.path() ?? (await sources.debian());

function onPath(): Rabbit | undefined {
  const found = which("rabbitmq-server");
  if (!found) return undefined;
  const real = realpathSync(found);
  if (/^\/usr\/(sbin|lib\/rabbitmq)\//.test(real) && systemRabbit()) return undefined;
  // conda-forge's wrapper stands beside the real script, and its Erlang beside the link to it.
  return basename(real) === "rabbitmq-script-wrapper"
    ? rabbitAt(join(dirname(real), "rabbitmq-server"), dirname(found))
    : rabbitAt(found);
}
