/** An installed RabbitMQ, wherever it came from. */
import { existsSync, mkdtempDisposableSync, readdirSync, realpathSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { holds, stopLeftOver } from "../system/left-over.ts";
import { randomPort } from "../system/ports.ts";
import { describeEnd, runToEnd } from "../system/processes.ts";
import { StartError } from "../terminal/say.ts";
import { seriesOf } from "./versions.ts";

export interface Rabbit {
  /** Path of the real `rabbitmq-server` script, because the packages' wrappers change the user or the folder. */
  server: string;
  /** Major and minor version, such as `4.2`. undefined: its files don't tell. */
  series: string | undefined;
  env: NodeJS.ProcessEnv;
}

const STOP_MS = 2_000;
const ANSWER_MS = 120_000;

/** The end of every remedy for a missing RabbitMQ. */
export const OR_ELSEWHERE =
  "or set AMQP_URL, or: docker run -d -p 5672:5672 -p 15672:15672 rabbitmq:4.2-management, then AMQP_URL=amqp://guest:guest@127.0.0.1:5672 npm start";

/** @param erlang folder of the `erl` that belongs to it, if that is not in PATH */
export function rabbitAt(server: string, erlang?: string): Rabbit {
  const plugins = join(dirname(realpathSync(server)), "..", "plugins");
  const core = (existsSync(plugins) ? readdirSync(plugins) : []).find((name) =>
    name.startsWith("rabbit_common-"),
  );
  return {
    server,
    series: core && seriesOf(core.slice("rabbit_common-".length)),
    env: erlang ? { PATH: `${erlang}:${process.env.PATH}` } : {},
  };
}

export const findRabbitmqctl = ({ server }: Rabbit): string =>
  server.replace(/rabbitmq-server$/, "rabbitmqctl");

/** Runs it and its Erlang once, without a node. @throws StartError if they do not work here */
export async function readRabbitVersion(rabbit: Rabbit): Promise<string> {
  using home = mkdtempDisposableSync(join(tmpdir(), "residents-rabbitmq-"));
  const ended = await runToEnd(findRabbitmqctl(rabbit), ["version"], {
    env: {
      ...process.env,
      ...rabbit.env,
      ...holds(home.path),
      HOME: home.path,
      ERL_CRASH_DUMP: "/dev/null",
      // Even this command starts an epmd, which would stay and listen on all addresses.
      ERL_EPMD_ADDRESS: "127.0.0.1",
      ERL_EPMD_PORT: String(await randomPort()),
    },
    timeout: ANSWER_MS,
  });
  await stopLeftOver(home.path, STOP_MS);
  const version = /^\d+\.\d+\S*$/m.exec(ended.output)?.[0];
  if (ended.code === 0 && version) return version;
  throw new StartError(
    `${rabbit.server} does not run here (${describeEnd(ended)})`,
    "install what it or its Erlang lacks, or put another rabbitmq-server first in PATH, or set AMQP_URL",
  );
}
