/** Gets RabbitMQ and its Erlang from conda-forge, and keeps them current. */
import { existsSync, globSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { which } from "../system/processes.ts";
import { describeFailure, say, warn } from "../terminal/say.ts";
import { condaInstall, installAlone, installBeside, type Update } from "./install.ts";
import { type Rabbit, rabbitAt, readRabbitVersion } from "./rabbitmq-program.ts";
import { findPatch, getDefaultSeries, isLater, TESTED } from "./versions.ts";

/** Written last, so that the next start never finds an incomplete installation. */
const COMPLETE = ".complete";

const rabbitIn = (prefix: string): Rabbit =>
  rabbitAt(join(prefix, "lib/rabbitmq/sbin/rabbitmq-server"), join(prefix, "bin"));

/** Gets it if it is not there yet. @returns undefined if that is impossible */
export async function condaRabbit(
  binDir: string,
  series: string,
): Promise<Rabbit | undefined> {
  const link = join(binDir, `rabbitmq-${series}`);
  const isPresent = (): boolean => existsSync(join(link, COMPLETE));
  if (!isPresent() && which("micromamba"))
    await installAlone(binDir, async () => {
      if (isPresent()) return;
      say(`RabbitMQ: getting ${series} from conda-forge (about 150 MB)`);
      await install(link, `rabbitmq-server=${series}`).catch((error: unknown) =>
        warn(describeFailure(error)),
      );
    });
  return isPresent() ? rabbitIn(link) : undefined;
}

export function findCondaUpdates(binDir: string): Update[] {
  const series = getDefaultSeries("RabbitMQ");
  const link = join(binDir, `rabbitmq-${series}`);
  const rabbit = readPackageVersion(link, "rabbitmq-server");
  const erlang = readPackageVersion(link, "erlang");
  if (!rabbit || !erlang) return [];
  const patch = findPatch("RabbitMQ", rabbit);
  const [currentErlang] = TESTED.Erlang;
  const findings = [
    ...(patch ? [`RabbitMQ ${rabbit} is behind ${patch}`] : []),
    ...(isLater(currentErlang, erlang)
      ? [`Erlang ${erlang} is behind ${currentErlang}`]
      : []),
  ];
  const packages = [
    `rabbitmq-server>=${patch ?? rabbit},${series}.*`,
    `erlang>=${currentErlang}`,
  ];
  return findings.length > 0
    ? [{ finding: findings.join(", "), link, install: () => install(link, ...packages) }]
    : [];
}

/** Each package has a file `name-version-build.json`. */
function readPackageVersion(prefix: string, name: string): string | undefined {
  const [file] = globSync(`${name}-[0-9]*.json`, { cwd: join(prefix, "conda-meta") });
  return file?.split("-").at(-2);
}

const install = (link: string, ...packages: string[]): Promise<void> =>
  installBeside(link, async (prefix) => {
    const reason = await condaInstall(prefix, ...packages);
    if (reason !== undefined)
      throw new Error(`micromamba could not install ${packages.join(" ")} (${reason})`);
    await readRabbitVersion(rabbitIn(prefix));
    writeFileSync(join(prefix, COMPLETE), "");
    return prefix;
  });
