/** The load balancer, and what the test needs to fill in the page and to wait for its servers. */
import { once } from "node:events";
import { existsSync, readFileSync, writeFileSync } from "node:fs";
import { connect } from "node:net";
import { join } from "node:path";
import { setDefaultCACertificates } from "node:tls";
import { isListening } from "../../../cli/system/ports.ts";
import { startServer } from "../../../cli/system/processes.ts";
import { waitFor } from "../../../proof/world/waits.ts";
import { ensureTool } from "../../../scripts/testing/tools.ts";

const SILENCE_MS = 3_000;

/** For a placeholder of the page. It has characters that mean something to a shell, a URL or `.env`. */
export const makePassword = (placeholder: string): string => `${placeholder} #$1@/`;

/** A question that fails counts as a no, because servers come and go. */
export function until<T>(
  what: string,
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
    message: () => `${what} (${failure})`,
  });
}

/** Whether a connection from this process, which is the load balancer, gets an answer. */
export async function isOpen(host: string, port: number): Promise<boolean> {
  const socket = connect(port, host);
  const signal = AbortSignal.timeout(SILENCE_MS);
  // A rejected connection has passed the firewall too.
  await once(socket, "connect", { signal }).catch(() => {});
  socket.destroy();
  return !signal.aborted;
}

/** Caddy is its own authority here. This process trusts it, and `ca.pem` has its certificate for the hosts. */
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
