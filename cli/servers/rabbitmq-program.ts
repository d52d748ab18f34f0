/** An installed RabbitMQ, wherever it came from. */
import { existsSync, readdirSync, realpathSync } from "node:fs";
import { dirname, join } from "node:path";

export interface Rabbit {
  /** Path of the real `rabbitmq-server` script, because the packages' wrappers change the user or the folder. */
  server: string;
  /** Major and minor version, such as `4.2`. undefined: its files don't tell. */
  series: string | undefined;
  env: NodeJS.ProcessEnv;
}

/** The end of every remedy for a missing RabbitMQ. */
export const OR_ELSEWHERE =
  "or set AMQP_URL, or: docker run -d -p 5672:5672 -p 15672:15672 rabbitmq:4.2-management, then AMQP_URL=amqp://guest:guest@127.0.0.1:5672 npm start";

export const seriesOf = (version: string): string | undefined =>
  /^\d+\.\d+/.exec(version)?.[0];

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
