/** Prints the addresses and accounts of a start that has become ready. */
import { join } from "node:path";
import { getServerUrl } from "#shared/settings/addresses";
import type { Env } from "#shared/settings/env";
import { commandLine } from "../installation/command-line.ts";
import { IS_BUILT } from "../installation/folders.ts";
import type { Servers } from "../servers/servers.ts";
import { formatElapsed, say } from "../terminal/say.ts";

interface Banner {
  url: string;
  env: Env;
  servers: Pick<Servers, "mongoUrl" | "managementUrl">;
  adminPassword: string;
  sandbox?: { url: string } | undefined;
  /** The demo's accounts. */
  accounts: string[][];
  startedAt: number;
}

/** Removes the login and the options from a URL, because both can hold secrets. `URL` can't parse a list of hosts. */
export const toAddress = (url: string): string =>
  url.replace(/\/\/[^/]*@/, "//").replace(/\/?(\?.*)?$/, "");

export function printBanner({
  url: localUrl,
  env,
  servers: { mongoUrl, managementUrl },
  adminPassword,
  sandbox,
  accounts,
  startedAt,
}: Banner): void {
  console.log(`ready ${localUrl}`);
  const url = env.PUBLIC_URL ? getServerUrl(env) : localUrl;
  const adminRows =
    env.NODE_ENV === "production"
      ? []
      : [["admin", `${env.ADMIN_EMAIL}  password ${adminPassword}`]];
  const rows = [
    ["portal", `${url}/app/`],
    ["API reference", `${url}/docs`],
    ["events", `${url}/docs/events`],
    ["operations", `${url}/console`],
    ["health", `${url}/health/ready`],
    ["REPL", commandLine("repl")],
    ["MongoDB", `${toAddress(mongoUrl)}  databases ${env.DB_PREFIX}_<service>`],
    ...(managementUrl ? [["RabbitMQ", toAddress(managementUrl)]] : []),
    ["server logins", `in the URLs in ${join(env.DATA_DIR, "run.json")}`],
    ...adminRows,
    ...(sandbox ? [["test payments", sandbox.url]] : []),
    ...accounts,
  ];
  for (const [name = "", value] of rows) console.log(`  ${name.padEnd(15)} ${value}`);
  if (IS_BUILT && env.NODE_ENV === "development")
    say(
      `this is a trial with development settings; \`${commandLine("init")}\` sets up production`,
    );
  say(`started in ${formatElapsed(startedAt)}; Ctrl-C stops it`);
}
