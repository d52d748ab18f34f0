/** Describes and tests an installed RabbitMQ program, independently of how it was installed. */
import { existsSync, mkdtempDisposableSync, readdirSync, realpathSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { buildFolderMarker, stopLeftovers } from "../system/leftovers.ts";
import { claimRandomPort } from "../system/ports.ts";
import { describeExit, runProgram } from "../system/processes.ts";
import { StartError } from "../terminal/say.ts";
import { toSeries } from "./versions.ts";

export interface RabbitProgram {
  /**
   * The path of the real `rabbitmq-server` script. The packages' wrapper scripts are avoided, because they change the
   * user or the working directory.
   */
  server: string;
  /** The major and minor version, such as `4.2`. It is undefined if it can't be read from the installed files. */
  series: string | undefined;
  env: NodeJS.ProcessEnv;
}

const STOP_TIMEOUT_MS = 2_000;
const VERSION_TIMEOUT_MS = 120_000;

/**
 * The advice that ends the error messages about a missing RabbitMQ. It explains how to use an external server instead.
 */
export const EXTERNAL_RABBIT_HINT =
  "or set AMQP_URL, or: docker run -d -p 5672:5672 -p 15672:15672 rabbitmq:4.2-management, then AMQP_URL=amqp://guest:guest@127.0.0.1:5672 npm start";

/**
 * Describes the RabbitMQ whose start script is `server`. Its version is read from the name of its plugin
 * `rabbit_common`.
 * @param erlangBinDir the folder of the matching `erl` program, if that is not in PATH
 */
export function describeRabbit(server: string, erlangBinDir?: string): RabbitProgram {
  const plugins = join(dirname(realpathSync(server)), "..", "plugins");
  const corePlugin = (existsSync(plugins) ? readdirSync(plugins) : []).find((name) =>
    name.startsWith("rabbit_common-"),
  );
  return {
    server,
    series: corePlugin && toSeries(corePlugin.slice("rabbit_common-".length)),
    env: erlangBinDir ? { PATH: `${erlangBinDir}:${process.env.PATH}` } : {},
  };
}

export const findRabbitmqctl = ({ server }: RabbitProgram): string =>
  server.replace(/rabbitmq-server$/, "rabbitmqctl");

/**
 * Returns RabbitMQ's version by running `rabbitmqctl version`, which also tests Erlang but starts no server.
 * @throws StartError if RabbitMQ or Erlang does not run on this machine
 */
export async function readRabbitVersion(rabbit: RabbitProgram): Promise<string> {
  using home = mkdtempDisposableSync(join(tmpdir(), "residents-rabbitmq-"));
  const result = await runProgram(findRabbitmqctl(rabbit), ["version"], {
    env: {
      ...process.env,
      ...rabbit.env,
      ...buildFolderMarker(home.path),
      HOME: home.path,
      ERL_CRASH_DUMP: "/dev/null",
      // Even this command starts Erlang's port mapper epmd, which would keep running and listen on all addresses. So
      // epmd gets a random loopback port, and is stopped below.
      ERL_EPMD_ADDRESS: "127.0.0.1",
      ERL_EPMD_PORT: String(await claimRandomPort()),
    },
    timeout: VERSION_TIMEOUT_MS,
  });
  await stopLeftovers(home.path, STOP_TIMEOUT_MS);
  const version = /^\d+\.\d+\S*$/m.exec(result.output)?.[0];
  if (result.code === 0 && version) return version;
  throw new StartError(
    `${rabbit.server} does not run here (${describeExit(result)})`,
    "install what it or its Erlang lacks, or put another rabbitmq-server first in PATH, or set AMQP_URL",
  );
}
