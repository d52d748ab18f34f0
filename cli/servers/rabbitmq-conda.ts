/** Installs RabbitMQ and Erlang from conda-forge, and finds updates for them. */
import { existsSync, globSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { which } from "../system/processes.ts";
import { describeFailure, say, warn } from "../terminal/say.ts";
import {
  condaInstall,
  installAtomically,
  type Update,
  withInstallLock,
} from "./install.ts";
import {
  describeRabbit,
  type RabbitProgram,
  readRabbitVersion,
} from "./rabbitmq-program.ts";
import { findPatch, getDefaultSeries, isLater, TESTED_VERSIONS } from "./versions.ts";

/**
 * The file that marks an installation as complete. It is written last, so that an interrupted installation is never
 * used.
 */
const COMPLETION_MARKER = ".complete";

const describeCondaRabbit = (prefix: string): RabbitProgram =>
  describeRabbit(join(prefix, "lib/rabbitmq/sbin/rabbitmq-server"), join(prefix, "bin"));

/**
 * Returns the RabbitMQ of a release series (such as 4.2) from conda-forge, and installs it first if necessary. Returns
 * undefined if micromamba is missing or the installation fails.
 */
export async function ensureCondaRabbit(
  binDir: string,
  series: string,
): Promise<RabbitProgram | undefined> {
  const link = join(binDir, `rabbitmq-${series}`);
  const isPresent = (): boolean => existsSync(join(link, COMPLETION_MARKER));
  if (!isPresent() && which("micromamba"))
    await withInstallLock(binDir, async () => {
      if (isPresent()) return;
      say(`RabbitMQ: getting ${series} from conda-forge (about 150 MB)`);
      await install(link, `rabbitmq-server=${series}`).catch((error: unknown) =>
        warn(describeFailure(error)),
      );
    });
  return isPresent() ? describeCondaRabbit(link) : undefined;
}

export function findCondaUpdates(binDir: string): Update[] {
  const series = getDefaultSeries("RabbitMQ");
  const link = join(binDir, `rabbitmq-${series}`);
  const rabbitVersion = readPackageVersion(link, "rabbitmq-server");
  const erlangVersion = readPackageVersion(link, "erlang");
  if (!rabbitVersion || !erlangVersion) return [];
  const patch = findPatch("RabbitMQ", rabbitVersion);
  const [currentErlang] = TESTED_VERSIONS.Erlang;
  const findings = [
    ...(patch ? [`RabbitMQ ${rabbitVersion} is behind ${patch}`] : []),
    ...(isLater(currentErlang, erlangVersion)
      ? [`Erlang ${erlangVersion} is behind ${currentErlang}`]
      : []),
  ];
  const packages = [
    `rabbitmq-server>=${patch ?? rabbitVersion},${series}.*`,
    `erlang>=${currentErlang}`,
  ];
  return findings.length > 0
    ? [{ finding: findings.join(", "), link, install: () => install(link, ...packages) }]
    : [];
}

/**
 * Returns the version of an installed conda package. It is read from the name of the package's file
 * `conda-meta/name-version-build.json`.
 */
function readPackageVersion(prefix: string, name: string): string | undefined {
  const [file] = globSync(`${name}-[0-9]*.json`, { cwd: join(prefix, "conda-meta") });
  return file?.split("-").at(-2);
}

const install = (link: string, ...packages: string[]): Promise<void> =>
  installAtomically(link, async (prefix) => {
    const reason = await condaInstall(prefix, ...packages);
    if (reason !== undefined)
      throw new Error(`micromamba could not install ${packages.join(" ")} (${reason})`);
    await readRabbitVersion(describeCondaRabbit(prefix));
    writeFileSync(join(prefix, COMPLETION_MARKER), "");
    return prefix;
  });
