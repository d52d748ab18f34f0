/**
 * Lists the demo accounts, with their passwords, that the login page offers. They are shown only in development, and
 * only to a browser on this machine.
 */
import { existsSync, readFileSync } from "node:fs";
import type { IncomingMessage } from "node:http";
import type { Env } from "#shared/settings/env";

type Request = Pick<IncomingMessage, "headers"> & {
  socket: { remoteAddress?: string | undefined };
};

const LOOPBACK = /^(localhost|::1|\[::1\]|(::ffff:)?127(\.\d{1,3}){3})$/;
const PROXY_HEADER = /^(x-forwarded-|(forwarded|via|x-real-ip)$)/;

/**
 * Returns whether the request comes directly from this machine. The socket's address alone doesn't prove that, because
 * a local proxy also connects from a loopback address.
 */
const isFromThisMachine = ({ socket, headers }: Request): boolean =>
  LOOPBACK.test(socket.remoteAddress ?? "") &&
  LOOPBACK.test(URL.parse(`http://${headers.host}`)?.hostname ?? "") &&
  // Requiring `Connection: keep-alive` rejects requests that come through a local nginx. Browsers send this header, but
  // nginx by default drops it and adds no proxy header.
  headers.connection?.toLowerCase() === "keep-alive" &&
  !Object.keys(headers).some((name) => PROXY_HEADER.test(name));

export function listDemoLogins(env: Env, req: Request): object[] {
  const isPublic = env.PUBLIC_URL !== "" || env.TRUST_PROXY;
  if (env.NODE_ENV !== "development" || isPublic || !isFromThisMachine(req)) return [];
  const configuredLogins = env.DEMO_LOGINS.map((login) => {
    const [role, email, password] = login.split(":");
    return { role, email, password };
  });
  const file = env.DEMO_LOGINS_PATH;
  return existsSync(file)
    ? [...configuredLogins, ...JSON.parse(readFileSync(file, "utf8"))]
    : configuredLogins;
}
