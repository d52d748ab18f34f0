/** Helpers for the test with several machines: the load balancer, passwords, and waiting for servers. */
import { once } from "node:events";
import { existsSync, readFileSync, writeFileSync } from "node:fs";
import { connect } from "node:net";
import { join } from "node:path";
import { setDefaultCACertificates } from "node:tls";
import { waitFor } from "#harness/waits";
import { isListening } from "../../../cli/system/ports.ts";
import { startServer } from "../../../cli/system/processes.ts";
import { ensureTool } from "../../../scripts/testing/tools.ts";

const CONNECT_TIMEOUT_MS = 3_000;

/**
 * Returns the password for a placeholder in the documentation. It contains characters that are special in a shell, a
 * URL or `.env`.
 */
export const makePassword = (placeholder: string): string => `${placeholder} #$1@/`;

/**
 * Polls `find` for up to five minutes until it returns a result. Errors are ignored, because servers restart during the
 * test.
 */
export function until<T>(
  description: string,
  find: () => T | Promise<T>,
): Promise<NonNullable<T>> {
  let failure: unknown;
  const attempt = () =>
    Promise.try(find).catch((error: unknown) => {
      failure = error;
    });
  return waitFor(attempt, {
    deadlineMs: 300_000,
    everyMs: 1_000,
    message: () => `${description} (${failure})`,
  });
}

/** Returns whether the firewall lets this process, which has the load balancer's address, reach the port. */
export async function isOpen(host: string, port: number): Promise<boolean> {
  const socket = connect(port, host);
  const signal = AbortSignal.timeout(CONNECT_TIMEOUT_MS);
  // A refused connection counts as open, because it has passed the firewall.
  await once(socket, "connect", { signal }).catch(() => {});
  socket.destroy();
  return !signal.aborted;
}

/**
 * Starts Caddy as the load balancer, with its own local certificate authority. This process trusts that authority, and
 * `ca.pem` gets its certificate for the hosts.
 */
export async function startCaddy(folder: string, site: string): Promise<void> {
  const file = join(folder, "Caddyfile");
  writeFileSync(file, `{\nadmin off\nlocal_certs\nskip_install_trust\n}\n${site}`);
  startServer({
    file: await ensureTool("caddy"),
    args: ["run", "--config", file],
    env: { HOME: folder, XDG_DATA_HOME: folder },
    log: join(folder, "caddy.log"),
  });
  const root = join(folder, "caddy/pki/authorities/local/root.crt");
  await until("Caddy", () => existsSync(root) && isListening(443));
  const certificate = readFileSync(root, "utf8");
  writeFileSync(join(folder, "ca.pem"), certificate);
  setDefaultCACertificates([certificate]);
}
