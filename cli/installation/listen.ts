/** Checks addresses and ports before anything is started. */
import { isIP } from "node:net";
import type { Env } from "#shared/settings/env";
import { claimPort, isOwnAddress, isPortFree, tryClaimPort } from "../system/ports.ts";
import { StartError } from "../terminal/say.ts";

/**
 * Reserves and returns the gateway's port. If PORT is set and busy, this throws. If PORT is not set and the default
 * port is busy, the next free port is used.
 */
export async function claimGatewayPort(env: Env): Promise<number> {
  const isConfigured = process.env.PORT !== undefined && process.env.PORT !== "";
  if (env.PORT === 0) return claimPort(3_000 + Math.floor(Math.random() * 20_000));
  if (!isConfigured) return claimPort(env.PORT);
  if ((await isPortFree(env.PORT, env.HOST)) && (await tryClaimPort(env.PORT)))
    return env.PORT;
  throw new StartError(
    `Port ${env.PORT} is busy`,
    "stop what listens there, or set PORT to a free one",
  );
}

/**
 * Checks that HOST and METRICS_HOST are addresses on which this machine can listen.
 * @throws StartError if one of them is not
 */
export async function assertLocalAddresses(env: Env): Promise<void> {
  for (const name of ["HOST", "METRICS_HOST"] as const) {
    if (await isOwnAddress(env[name])) continue;
    throw new StartError(
      `${name} is not an address of this machine`,
      `set ${name} to one of its addresses, to 127.0.0.1, or to 0.0.0.0 for all of them`,
    );
  }
}

/**
 * Returns the host for a URL with which a client on this machine reaches a server that listens on `host`. For example,
 * `0.0.0.0` gives `127.0.0.1`.
 */
export function toClientHost(host: string): string {
  if (host === "0.0.0.0" || host === "::") return "127.0.0.1";
  return isIP(host) === 6 ? `[${host}]` : host;
}
