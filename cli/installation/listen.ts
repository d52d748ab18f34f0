/** Checks addresses and ports before anything is started. */
import { isIP } from "node:net";
import type { Env } from "#shared/settings/env";
import { claim, claimPort, isFree, isOwnAddress } from "../system/ports.ts";
import { StartError } from "../terminal/say.ts";

/** A configured port must be free; the default port may be replaced by the next one. */
export async function portOf(env: Env): Promise<number> {
  const asked = process.env.PORT !== undefined && process.env.PORT !== "";
  if (env.PORT === 0) return claimPort(3_000 + Math.floor(Math.random() * 20_000));
  if (!asked) return claimPort(env.PORT);
  if ((await isFree(env.PORT, env.HOST)) && (await claim(env.PORT))) return env.PORT;
  throw new StartError(
    `Port ${env.PORT} is busy`,
    "stop what listens there, or set PORT to a free one",
  );
}

/** @throws StartError */
export async function refuseForeignAddresses(env: Env): Promise<void> {
  for (const name of ["HOST", "METRICS_HOST"] as const) {
    if (await isOwnAddress(env[name])) continue;
    throw new StartError(
      `${name} is not an address of this machine`,
      `set ${name} to one of its addresses, to 127.0.0.1, or to 0.0.0.0 for all of them`,
    );
  }
}

/** The address for clients on this machine. */
export function addressOf(host: string): string {
  if (host === "0.0.0.0" || host === "::") return "127.0.0.1";
  return isIP(host) === 6 ? `[${host}]` : host;
}
